/**
 * The engine as a Node program, for the command line and inside a WebContainer (Node >= 18, no newer flag).
 *
 * Standard input carries one job as base64 in lines, ended by a line with a full stop; with a path as first
 * argument, the compiled submission is read from that file instead of the job. A job that is a server stays,
 * and hears messages in the same form. Standard output carries one event a line, each after the job's secret:
 * what learner code prints cannot be mistaken for an event. With `plainInput`, each line is a job in plain JSON.
 */
import { Buffer } from 'node:buffer';
import { readFileSync, readSync } from 'node:fs';
import process from 'node:process';
import { Script } from 'node:vm';
import { encodeEvent, plainInputEnv } from '../runtimes/stdio-protocol.ts';
import type { Job } from '../core/runtime.ts';
import type { ServeEvent, ServeJob, ServeMessage } from '../core/serve-protocol.ts';
import type { EngineHost } from './host.ts';
import { createOutput } from './node-output.ts';
import { runJob } from './run-job.ts';
import { serveHttp } from './serve-http.ts';
import { bufferShim } from './stand-in-buffer.ts';

interface Envelope {
  secret: string;
  job: Job | ServeJob;
}

const { setImmediate, setInterval } = globalThis;
const decode = Buffer.from.bind(Buffer);
const exit = process.exit.bind(process);

// Whoever asked is gone: an error thrown here would only be reported to nobody.
const stdout = createOutput('stdout', () => exit(1));
const stderr = createOutput('stderr', () => exit(1));

/** What a browser's Worker does not have either, or what reaches out of this process. */
const unsafeGlobals = [
  'process',
  'Buffer',
  'global',
  'fetch',
  'WebSocket',
  'EventSource',
  'BroadcastChannel',
];

type ModuleFunction = ReturnType<EngineHost['compile']>;
const compiled = new Map<string, { code: string; body: ModuleFunction }>();

let onInput = (data: unknown): void => start(data as Envelope);

// A promise that nothing will settle waits here for the watchdog, which ends with the grader.
const graderPid = process.ppid;
setInterval(() => {
  if (process.ppid !== graderPid) exit(1);
}, 1_000);

// To load Node's streams takes longer than most stages do.
if (process.env['LOCKSTEP_INPUT'] === plainInputEnv.LOCKSTEP_INPUT) runAll().then(() => exit(0), fail);
else listen();

/** Runs jobs until the input ends, or one leaves a timer behind, which would go off in the next. */
async function runAll(): Promise<void> {
  const timers = (): number => process.getActiveResourcesInfo().filter((kind) => kind === 'Timeout').length;
  const ownTimers = timers();
  for (let line = readLine(); line !== ''; line = timers() > ownTimers ? '' : readLine()) {
    const { secret, job } = JSON.parse(line) as { secret: string; job: Job };
    await runJob(job, createHost(secret));
  }
}

/** Waits for a line, which is all that is sent until it is answered. Empty at the end of the input. */
function readLine(): string {
  const chunks: Buffer[] = [];
  while (chunks.at(-1)?.at(-1) !== 0x0a) {
    const chunk = Buffer.allocUnsafe(262_144);
    const length = readSync(0, chunk);
    if (length === 0) break;
    chunks.push(chunk.subarray(0, length));
  }
  return Buffer.concat(chunks).toString('utf8');
}

function listen(): void {
  stdout.captureStream();
  stderr.captureStream();
  const lines: string[] = [];
  let rest = '';
  process.stdin.setEncoding('utf8');
  process.stdin.on('data', (chunk: string) => {
    const parts = `${rest}${chunk}`.split(/\r?\n|\r/);
    rest = parts.pop() ?? '';
    for (const line of parts) {
      if (line !== '.') lines.push(line);
      else onInput(JSON.parse(decode(lines.splice(0).join(''), 'base64').toString('utf8')));
    }
  });
}

function start({ secret, job }: Envelope): void {
  const path = process.argv[2];
  if (path !== undefined) job.modules = JSON.parse(readFileSync(path, 'utf8')) as Job['modules'];
  if ('serve' in job) serve(job, secret);
  else run(job, secret);
}

function run(job: Job, secret: string): void {
  onInput = () => undefined;
  void runJob(job, createHost(secret)).then(() => flushAndExit(0), fail);
}

function serve(job: ServeJob, secret: string): void {
  void serveHttp(job, createHost<ServeEvent>(secret)).then((onMessage) => {
    onInput = (data) => onMessage(data as ServeMessage);
  }, fail);
}

function fail(error: unknown): void {
  stderr.write(`the engine failed: ${String((error as Error).stack)}\n`);
  void flushAndExit(1);
}

async function flushAndExit(code: number): Promise<void> {
  await Promise.all([stdout.flush(), stderr.flush()]);
  exit(code);
}

function createHost<Event>(secret: string): EngineHost<Event> {
  return {
    emit: (event) => {
      stdout.write(encodeEvent(event, secret));
    },
    flush: () => stdout.flush(),
    compile,
    settle: () => new Promise((resolve) => setImmediate(resolve)),
    onUnhandledError: (listener) => {
      for (const name of ['unhandledRejection', 'uncaughtException'])
        process.removeAllListeners(name).on(name, listener);
    },
    removeUnsafeGlobals: () => {
      for (const name of unsafeGlobals) Reflect.deleteProperty(globalThis, name);
      Object.defineProperty(globalThis, 'Buffer', { value: bufferShim });
    },
  };
}

/** A file that comes again, in a later stage or job, keeps what V8 has learned of it. */
function compile(code: string, path: string, params: readonly string[]): ModuleFunction {
  const cached = compiled.get(path);
  if (cached?.code === code) return cached.body;
  // The function around it hides `Buffer`, which a browser's Worker does not have.
  const wrapped = `(function(Buffer){return function(${params.join(',')}){${code}\n}})()`;
  const body = new Script(wrapped, { filename: `workspace/${path}` }).runInThisContext() as ModuleFunction;
  compiled.set(path, { code, body });
  return body;
}
