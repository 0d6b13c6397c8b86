import { askForNewPage, saysGone } from '../../../client/loading/renewal.ts';
import { awakeTimeout } from '../../core/suspend-aware-timer.ts';
import type { FromSandbox, ToSandbox } from './protocol.ts';

/** A frame that has to load a page from the same server should take far less; in ms. */
const loadMs = 10_000;
/** How long a frame that has loaded may take to say so; in ms. */
const silentMs = 2_000;
/** How long the host has before the service worker is asked as well; in ms. */
const headStartMs = 1_000;

/** The sandbox frame as the page sees it. `onBroken` listeners are told of Workers that ended by themselves. */
export interface SandboxFrame {
  send(message: ToSandbox, transfer?: Transferable[]): void;
  /** Calls `listener` for every message; returns the function that ends it. */
  listen(listener: (message: FromSandbox) => void): () => void;
  remove(): void;
}

/**
 * Opens a sandbox frame with the engine in it. Rejects when the page or the engine cannot be loaded, with a
 * message for the learner.
 */
export async function openFrame(sandboxUrl: string, engineUrl: string): Promise<SandboxFrame> {
  const [frame, code] = await Promise.all([loadFrame(sandboxUrl), fetchText(engineUrl)]).catch(
    async (cause: unknown) => {
      if (!(await Promise.all([sandboxUrl, engineUrl].map(isGone))).includes(true)) throw cause;
      askForNewPage();
      const message = 'The site has been updated, and the page will load itself again in a quiet moment.';
      throw new Error(message, { cause });
    },
  );
  frame.send({ type: 'engine', code });
  return frame;
}

const isGone = (url: string): Promise<boolean> =>
  fetch(url, { method: 'HEAD', signal: AbortSignal.timeout(silentMs) }).then(saysGone, () => false);

/**
 * A service worker is not asked for the page of a sandboxed frame. Without a network the frame is an ordinary one, and
 * the worker's answer takes its origin away; the page in it does nothing as long as it has one.
 */
async function loadFrame(url: string): Promise<SandboxFrame> {
  if (!navigator.onLine) return insertFrame(url, {});
  const hosted = insertFrame(url, { sandbox: 'allow-scripts' });
  if (await comesInTime(hosted)) return hosted;
  const kept = insertFrame(url, {});
  const first = await Promise.any([hosted, kept]).catch(() => kept);
  for (const frame of [hosted, kept])
    frame.then((each) => each === first || each.remove()).catch(() => undefined);
  return first;
}

/** In a tunnel a request may hang, and Firefox does not tell when a frame's has failed. */
function comesInTime(frame: Promise<SandboxFrame>): Promise<boolean> {
  return new Promise((resolve) => {
    if (navigator.serviceWorker?.controller) setTimeout(resolve, headStartMs, false);
    void frame.then(Boolean, () => false).then(resolve);
  });
}

async function fetchText(url: string): Promise<string> {
  const response = await fetch(url, { cache: 'no-cache' }).catch((cause: unknown) => {
    throw new Error('The grader could not be loaded: the site cannot be reached.', { cause });
  });
  if (!response.ok)
    throw new Error(`The grader could not be loaded (${url}: HTTP ${String(response.status)}).`);
  return response.text();
}

function insertFrame(url: string, attributes: { sandbox?: string }): Promise<SandboxFrame> {
  const iframe = document.createElement('iframe');
  for (const [name, value] of Object.entries(attributes)) iframe.setAttribute(name, value);
  iframe.hidden = true;
  iframe.title = 'Runs the code you write';
  iframe.src = url;
  const frame = connect(iframe);
  return new Promise((resolve, reject) => {
    const fail = (): void => {
      frame.remove();
      reject(new Error('The sandbox that runs your code did not load.'));
    };
    let isLoaded = false;
    let stopTimer = awakeTimeout(fail, loadMs);
    // A page in place of the sandbox, as browsers show one for a network that is gone, loads and says nothing.
    iframe.addEventListener('load', () => {
      if (isLoaded) return;
      stopTimer();
      stopTimer = awakeTimeout(fail, silentMs);
    });
    const done = frame.listen((message) => {
      if (message.type !== 'loaded') return;
      isLoaded = true;
      stopTimer();
      done();
      resolve(frame);
    });
    document.body.append(iframe);
  });
}

function connect(iframe: HTMLIFrameElement): SandboxFrame {
  const listeners = new Set<(message: FromSandbox) => void>();
  const receive = (event: MessageEvent<FromSandbox>): void => {
    if (event.source === iframe.contentWindow) listeners.forEach((listener) => listener(event.data));
  };
  addEventListener('message', receive);
  return {
    // An opaque origin has no name to send to; the frame's own policy keeps what it is told inside.
    send: (message, transfer = []) => iframe.contentWindow?.postMessage(message, '*', transfer),
    listen(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    remove() {
      removeEventListener('message', receive);
      listeners.clear();
      iframe.remove();
    },
  };
}
