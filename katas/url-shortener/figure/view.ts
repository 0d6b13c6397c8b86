import type { Act, LinkState, Trace } from './trace.ts';

/** What is displayed at a playback position. */
export interface Moment {
  /** The step that contains the last displayed message; undefined before the first. */
  act: Act | undefined;
  /** How many of its messages are displayed. */
  shown: number;
  isOver: boolean;
  /** The links as of the last completed step. */
  links: readonly LinkState[];
}

export const messagesIn = (trace: Trace | undefined): number =>
  trace?.acts.reduce((sum, { messages }) => sum + messages.length, 0) ?? 0;

/** The state after `position` messages. A step without messages, whose link did not exist, is skipped. */
export function momentOf({ acts }: Trace, position: number): Moment {
  let [rest, links]: [number, readonly LinkState[]] = [position, []];
  let moment: Moment = { act: undefined, shown: 0, isOver: true, links };
  for (const act of acts) {
    if (act.messages.length === 0) continue;
    if (rest <= 0) break;
    const shown = Math.min(rest, act.messages.length);
    const isOver = shown === act.messages.length;
    if (isOver) ({ links } = act);
    moment = { act, shown, isOver, links };
    rest -= shown;
  }
  return moment;
}
