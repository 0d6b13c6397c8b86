import type { Agenda } from './event-queue.ts';
import type { Limits } from './limits.ts';
import type { Place } from './part-state.ts';
import type { Popularity } from './popularity.ts';
import type { Visit, Visits } from './visits.ts';

/** What all parts of a run share. */
export interface World {
  agenda: Agenda;
  visits: Visits;
  limits: Limits;
  places: readonly Place[];
  popularity: Popularity;
  /** Is told of each request that a client makes, and of each that is over, before its record is released. */
  onAsk: () => void;
  onEnd: (visit: Visit) => void;
  /** Is told of each client that has thought enough. */
  onAwake: (visit: Visit) => void;
  /** Is told of each client that asks for a connection, and of each that has one; says whether its record is over. */
  onReturn: (visit: Visit) => void;
  onSettle: (visit: Visit) => boolean;
  /** Is told of each answer that a client no longer waited for. */
  onLate: () => void;
}
