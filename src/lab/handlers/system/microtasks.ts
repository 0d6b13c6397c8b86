/** Lets the code that an event has woken run until it waits again. */
import { createTaskWaiter } from '../../../kit/next-task.ts';
import type { RunState } from '../invocation.ts';

/** The microtasks without a call or a response after which handlers are usually waiting. */
const quietTurns = 16;

const resolved = Promise.resolve();

export async function runMicrotasks(state: RunState): Promise<void> {
  for (let quiet = 0; quiet < quietTurns; quiet += 1) {
    if (state.needsMicrotasks) quiet = 0;
    state.needsMicrotasks = false;
    await resolved;
  }
  // A chain of promises can have any length, and only a task shows that it has ended. That is too slow for every event.
  if (state.woken.some((code) => code.mayBeRunning())) await nextTask();
  state.woken.length = 0;
  state.needsMicrotasks = false;
}

/** Makes the next `runMicrotasks` wait until every chain of promises has ended. */
export function requestAllMicrotasks(state: RunState): void {
  state.needsMicrotasks = true;
  state.woken.push({ mayBeRunning: () => true });
}

let waitForMessage: (() => Promise<void>) | undefined;

/** Browsers delay `setTimeout` by several milliseconds, and have no `setImmediate`. */
function nextTask(): Promise<unknown> {
  if (typeof setImmediate === 'function') return new Promise((resolve) => setImmediate(resolve));
  waitForMessage ??= createTaskWaiter();
  return waitForMessage();
}
