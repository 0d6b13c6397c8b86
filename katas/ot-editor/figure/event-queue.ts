/** An event scheduled at a virtual time in ms. `run` returns a description of what happened. */
interface ScheduledEvent {
  readonly at: number;
  /** At equal times, arrivals precede user actions, so a user acts on what has arrived. */
  readonly rank: 'arrival' | 'action';
  readonly run: () => string;
}

const isEarlier = (a: ScheduledEvent, b: ScheduledEvent): boolean =>
  a.at < b.at || (a.at === b.at && a.rank === 'arrival' && b.rank === 'action');

/** Pending events. Those with equal time and rank run in insertion order. */
export class EventQueue {
  readonly #events: ScheduledEvent[] = [];

  add(event: ScheduledEvent): void {
    this.#events.push(event);
  }

  next(): ScheduledEvent | undefined {
    const [head, ...others] = this.#events;
    if (!head) return undefined;
    const first = others.reduce((best, event) => (isEarlier(event, best) ? event : best), head);
    this.#events.splice(this.#events.indexOf(first), 1);
    return first;
  }
}
