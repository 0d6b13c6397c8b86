import { termOf } from '../../../src/figures/timeline/ballot.ts';
import { isRecord } from '../../../src/figures/timeline/checks.ts';
import type { PlainData } from '../../../src/kit/sim/plain.ts';
import type { Trace, TraceEvent } from '../../../src/kit/sim/trace.ts';

/** What no correct node does, in a sentence, and whom it is about. */
export interface Broken {
  readonly message: string;
  readonly nodes: readonly string[];
  /** When it could first be seen, in ms, if that was before the event that showed it. */
  readonly at?: number;
}

/** Is told all events of a run in order, and says what the latest one breaks. It remembers what came before. */
export type Rule = (event: TraceEvent) => Broken | undefined;

type Kind = 'request-vote' | 'vote' | 'append' | 'append-reply';

/** The term of a message of that kind; undefined for any other message, and for what is no message at all. */
export const termIn = (message: PlainData | undefined, kind: Kind): number | undefined =>
  isRecord(message) && message['type'] === kind ? termOf(message) : undefined;

/** The term of a vote that is granted. */
export const grantedIn = (message: PlainData | undefined): number | undefined =>
  isRecord(message) && message['granted'] === true ? termIn(message, 'vote') : undefined;

/** The sending of the message that arrives with an event, if one does. */
export const sendingOf = ({ events }: Trace, event: TraceEvent) => {
  const sending = event.kind === 'deliver' ? events[event.cause] : undefined;
  return sending?.kind === 'send' ? sending : undefined;
};
