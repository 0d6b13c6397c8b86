/** What beats are made of; an engine brings its own, captured before any learner code is loaded. */
export interface Clockwork {
  setTimeout(action: () => void, ms: number): unknown;
  clearTimeout(timer: never): void;
  now(): number;
}

/** Read at each use: tests put fake timers there. */
const ofThisWorld: Clockwork = {
  setTimeout: (action, ms) => setTimeout(action, ms),
  clearTimeout: (timer) => clearTimeout(timer),
  now: () => performance.now(),
};

const beatMs = 100;
/** Pages in the background get a turn once a second. What comes later than this did not run meanwhile; in ms. */
const napMs = 1_500;

/**
 * Calls `onBeat` some ten times a second with the ms that have gone by, until the returned function is called. While
 * the computer sleeps, or the page is frozen, timers stand still and clocks may not: such a gap counts as one beat.
 */
export function everyBeat(onBeat: (ms: number) => void, clock: Clockwork = ofThisWorld): () => void {
  let last = clock.now();
  let timer: unknown;
  let isOver = false;
  const wait = (): void => {
    if (!isOver) timer = clock.setTimeout(beat, beatMs);
  };
  const beat = (): void => {
    const gap = clock.now() - last;
    last += gap;
    onBeat(gap > napMs ? beatMs : gap);
    if (isHidden()) afterMessage(wait);
    else wait();
  };
  wait();
  return () => {
    isOver = true;
    clock.clearTimeout(timer as never);
  };
}

/** A timer for limits: `action` is called after `ms` in which something could run. Returns what calls it off. */
export function awakeTimeout(action: () => void, ms: number, clock?: Clockwork): () => void {
  let left = ms;
  const stop = everyBeat((passed) => {
    left -= passed;
    if (left > 0) return;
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
