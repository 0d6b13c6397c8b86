/** An event scheduled at a virtual time in ms. `run` returns a description of what happened. */
interface Due {
  readonly at: number;
  /** At equal times, arrivals precede user actions, so a user acts on what has arrived. */
  readonly rank: 'arrival' | 'action';
  readonly act: () => string;
}

const isSooner = (a: Due, b: Due): boolean =>
  a.at < b.at || (a.at === b.at && a.rank === 'arrival' && b.rank === 'action');

/** Pending events. Those with equal time and rank run in insertion order. */
export class Agenda {
  readonly #due: Due[] = [];

  add(due: Due): void {
    this.#due.push(due);
  }

  next(): Due | undefined {
    const [head, ...others] = this.#due;
    if (!head) return undefined;
    const first = others.reduce((best, due) => (isSooner(due, best) ? due : best), head);
    this.#due.splice(this.#due.indexOf(first), 1);
    return first;
  }
}
