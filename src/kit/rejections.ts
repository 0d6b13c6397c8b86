/** Unhandled rejections, which every runtime reports at another time. */
import { createTaskWaiter } from './next-task.ts';

type Listen = (event: string, listener: (event: unknown) => void) => void;
interface Host {
  addEventListener?: Listen;
  removeEventListener?: Listen;
  process?: { on?: Listen; off?: Listen; versions?: object };
  setImmediate?: (done: () => void) => void;
}

/** They are reported on Node's `process`, or on the global object of a window or Worker. */
const host = globalThis as Host;
const { process, setImmediate } = host;
const { setTimeout, clearTimeout } = globalThis;
const [event, on, off] = process?.on
  ? ['unhandledRejection', process.on.bind(process), process.off?.bind(process)]
  : ['unhandledrejection', host.addEventListener?.bind(host), host.removeEventListener?.bind(host)];

/** Whether this is a WebContainer's Node, which is JavaScript in a browser's Worker. */
export const isWebContainer = 'webcontainer' in (process?.versions ?? {});

/** Calls `listener` with the reason of each unhandled rejection. Returns a function that unsubscribes. */
export function onUnhandledRejection(listener: (reason: unknown) => void): () => void {
  const listen = (report: unknown): void =>
    listener(event === 'unhandledRejection' ? report : (report as { reason?: unknown }).reason);
  on?.(event, listen);
  return () => off?.(event, listen);
}

const markers = new WeakSet<object>();
const MARKER_TIMEOUT_MS = 500;

/** Whether `reportedRejections` caused this rejection. Listeners must ignore it. */
export const isMarker = (reason: unknown): boolean => markers.has(reason as object);

/** Set until a late marker arrives. If a container loses rejections, every test would otherwise wait for the timeout. */
let isMarkerOverdue = false;

/** Rejections are reported in order, so all earlier ones have been reported once a new one has. */
const awaitMarker = (): Promise<void> =>
  new Promise((resolve) => {
    const marker = new Error('This rejection only marks a point in time.');
    const timer = setTimeout(() => {
      isMarkerOverdue = true;
      resolve();
    }, MARKER_TIMEOUT_MS);
    const unsubscribe = onUnhandledRejection((reason) => {
      if (reason !== marker) return;
      isMarkerOverdue = false;
      clearTimeout(timer);
      unsubscribe();
      resolve();
    });
    markers.add(marker);
    void Promise.reject(marker);
  });

let nextTask: (() => Promise<void>) | undefined;

/**
 * Resolves when the unhandled rejections so far have been reported. Node reports them right after the microtasks,
 * Chromium a few tasks later, and a WebContainer after an unknown delay.
 */
export async function reportedRejections(): Promise<void> {
  if (setImmediate) await new Promise<void>((done) => setImmediate(done));
  else for (let tasks = 0; tasks < 4; tasks++) await (nextTask ??= createTaskWaiter())();
  if (isWebContainer && !isMarkerOverdue) await awaitMarker();
}
