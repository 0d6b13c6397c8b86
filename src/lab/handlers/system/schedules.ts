/** The ticks of scheduled jobs. */
import type { ComponentState } from '../../engine/core/state.ts';
import type { HandlerDispatcher } from './handler-dispatcher.ts';
import type { InstantNetwork } from './instant-network.ts';
import type { HandlerTask } from '../task.ts';
import { codeName } from '../values.ts';

/** The time from one tick of a schedule to the next. */
export type TickDelay = (everyMs: number) => number;

/** Runs each job now, and then on its schedule for `durationMs`. */
export function tickFor(
  components: readonly ComponentState[],
  network: InstantNetwork,
  durationMs: number,
): void {
  for (const [task, everyMs] of schedulesOf(components)) {
    for (let ms = 0; ms === 0 || ms < durationMs; ms += everyMs)
      network.setTimer(ms, () => network.enqueueTick(task));
  }
}

/** Runs each job on its schedule until the run ends. */
export function keepTicking(
  components: readonly ComponentState[],
  dispatcher: HandlerDispatcher,
  tickDelay: TickDelay,
): void {
  for (const [task, everyMs] of schedulesOf(components)) {
    const tick = (): void => {
      dispatcher.enqueueTick(task);
      dispatcher.setTimer(tickDelay(everyMs), tick);
    };
    dispatcher.setTimer(everyMs, tick);
  }
}

function schedulesOf(components: readonly ComponentState[]): [task: HandlerTask, everyMs: number][] {
  return components.flatMap((to): [HandlerTask, number][] => {
    const everyMs = to.config.kind === 'queue' ? to.config.everyMs : undefined;
    const handler = codeName(to.id);
    const task: HandlerTask = { kind: 'handler', to, kb: 0, isWrite: true, handler, input: [], causes: [] };
    return everyMs === undefined ? [] : [[task, everyMs]];
  });
}
