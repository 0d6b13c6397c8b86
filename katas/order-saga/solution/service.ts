import type { Env } from 'lockstep/kit';
import type { ServiceOptions, ToService, ToShop, Units } from './messages';

const ASK_MS = 100;

/** An order's state at this service. `none` is final: the order was rejected, aborted or undone. */
type Reservation = 'held' | 'taken' | 'none';

/** A participant that manages one kind of unit: sofas, money, or places in the van. */
export class Service {
  readonly #env: Env;
  readonly #options: ServiceOptions;
  readonly #reservations: Map<string, Reservation>;

  constructor(env: Env, options: ServiceOptions) {
    this.#env = env;
    this.#options = options;
    this.#reservations = new Map(env.storage.get<[string, Reservation][]>('shares'));
  }

  start(): void {
    for (const id of this.#reservations.keys()) this.#askLater(id);
  }

  request(_request: 'look', number: number): void {
    this.#env.reply(number, this.#units());
  }

  receive(from: string, message: ToService): void {
    this.#env.send(from, this.#handle(message));
  }

  /** Each held unit has its own timer, named after its order ID. */
  timer(id: string): void {
    this.#env.send(this.#options.shop, { type: 'ask', id });
    this.#askLater(id);
  }

  #handle(message: ToService): ToShop {
    const { id } = message;
    switch (message.type) {
      case 'prepare':
        return { type: 'vote', id, yes: this.#claim(id, 'held') };
      case 'step':
        return { type: 'result', id, ok: this.#claim(id, 'taken') };
      case 'decision':
        this.#record(id, message.commit ? 'taken' : 'none');
        return { type: 'ack', id };
      case 'undo':
        // Recorded even for an unknown order, because its step may still be in flight.
        this.#record(id, 'none');
        return { type: 'ack', id };
    }
  }

  /** Gives a new order a unit if one is free, and returns whether the order has one. It is idempotent. */
  #claim(id: string, reservation: Reservation): boolean {
    if (!this.#reservations.has(id)) this.#record(id, this.#units().free > 0 ? reservation : 'none');
    return this.#reservations.get(id) !== 'none';
  }

  #record(id: string, reservation: Reservation): void {
    this.#reservations.set(id, reservation);
    this.#env.storage.set('shares', [...this.#reservations]);
    this.#env.storage.sync();
    this.#askLater(id);
  }

  /** Keeps the order's timer running for as long as its unit is held. */
  #askLater(id: string): void {
    if (this.#reservations.get(id) === 'held') this.#env.setTimer(id, ASK_MS);
    else this.#env.clearTimer(id);
  }

  #units(): Units {
    const reservations = [...this.#reservations.values()];
    const held = reservations.filter((reservation) => reservation === 'held').length;
    const taken = reservations.filter((reservation) => reservation === 'taken').length;
    return { free: this.#options.free - held - taken, held, taken };
  }
}
