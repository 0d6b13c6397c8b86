/**
 * The script of `/sandbox.html`, a frame of an opaque origin whose policy forbids every connection. It starts
 * a classic Worker with the engine in it for each attempt, with a warm spare standing by.
 */
import type { FromSandbox, ToSandbox } from './protocol.ts';

/** A Worker that evaluates what it is told first. In Safari, one made from a Blob cannot start in an isolated page. */
const emptyWorker = `data:text/javascript,${encodeURIComponent('onmessage=({data})=>{onmessage=null;(0,eval)(data)}')}`;

/** Most runs are over by then, and the next Worker does not take the processor from them; in ms. */
const spareDelayMs = 1_500;

let engine = '';
let spare: Worker | undefined;
const running = new Map<number, Worker>();

const postToPage = (message: FromSandbox): void => parent.postMessage(message, '*');

addEventListener('message', (event: MessageEvent<ToSandbox>) => {
  if (event.source !== parent) return;
  const message = event.data;
  if (message.type === 'engine') {
    engine = message.code;
    startSpare();
  } else if (message.type === 'run') run(message, [...event.ports]);
  else kill(message.id);
});

function run({ id }: Extract<ToSandbox, { type: 'run' }>, ports: MessagePort[]): void {
  const worker = spare ?? startEngine();
  spare = undefined;
  running.set(id, worker);
  worker.onerror = (event) => postToPage({ type: 'broken', id, reason: event.message || 'out of memory' });
  worker.postMessage(null, ports);
  postToPage({ type: 'spawned', id });
  setTimeout(startSpare, spareDelayMs);
}

function startSpare(): void {
  spare ??= startEngine();
}

function startEngine(): Worker {
  const worker = new Worker(emptyWorker);
  worker.postMessage(engine);
  return worker;
}

function kill(id: number): void {
  running.get(id)?.terminate();
  running.delete(id);
  startSpare();
}

// With an origin, learners' code could reach what the site has stored: then nothing is started.
if (origin === 'null') postToPage({ type: 'loaded' });
