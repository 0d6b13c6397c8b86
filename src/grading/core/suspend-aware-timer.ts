/** What beats are made of; an engine brings its own, captured before any learner code is loaded. */
export interface Timers {
  setTimeout(action: () => void, ms: number): unknown;
  clearTimeout(timer: never): void;
  now(): number;
}

/** Read at each use: tests put fake timers there. */
const globalTimers: Timers = {
  setTimeout: (action, ms) => setTimeout(action, ms),
  clearTimeout: (timer) => clearTimeout(timer),
  now: () => performance.now(),
};

const tickMs = 100;
/** Pages in the background get a turn once a second. What comes later than this did not run meanwhile; in ms. */
const suspendGapMs = 1_500;

/**
 * Calls `onBeat` some ten times a second with the ms that have gone by, until the returned function is called. While
 * the computer sleeps, or the page is frozen, timers stand still and clocks may not: such a gap counts as one beat.
 */
export function startTicker(onTick: (ms: number) => void, clock: Timers = globalTimers): () => void {
  let last = clock.now();
  let timer: unknown;
  let isStopped = false;
  const schedule = (): void => {
    if (!isStopped) timer = clock.setTimeout(tick, tickMs);
  };
  const tick = (): void => {
    const gap = clock.now() - last;
    last += gap;
    onTick(gap > suspendGapMs ? tickMs : gap);
    if (isHidden()) afterMessage(schedule);
    else schedule();
  };
  schedule();
  return () => {
    isStopped = true;
    clock.clearTimeout(timer as never);
  };
}

/** A timer for limits: `action` is called after `ms` in which something could run. Returns what calls it off. */
export function awakeTimeout(action: () => void, ms: number, clock?: Timers): () => void {
  let leftMs = ms;
  const stop = startTicker((elapsedMs) => {
    leftMs -= elapsedMs;
    if (leftMs > 0) return;
    stop();
    action();
  }, clock);
  return stop;
}

const isHidden = (): boolean => typeof document === 'object' && document.hidden;

/**
 * In a hidden page, Chromium holds timers that were set by timers back for a minute, but not those that were set by a
 * message (https://developer.chrome.com/blog/timer-throttling-in-chrome-88).
 */
function afterMessage(action: () => void): void {
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = () => {
    port1.close();
    action();
  };
  port2.postMessage(null);
}
