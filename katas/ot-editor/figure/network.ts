import type { MessageRecord } from './trace.ts';
import { DEFAULT_DELAY_MS } from './input.ts';

/** A message with its payload. */
export type Envelope = { -readonly [Key in keyof MessageRecord]: MessageRecord[Key] } & {
  readonly content: unknown;
};
export type OutgoingMessage = Pick<Envelope, 'who' | 'isUp' | 'label' | 'author' | 'content'>;

/** One user's connection. It is FIFO in each direction. */
export class Connection {
  isOnline = true;
  /** The delay of messages sent from now on, in ms. */
  delay = DEFAULT_DELAY_MS;
  readonly #latest = { up: 0, down: 0 };

  scheduleArrival(isUp: boolean, sentAt: number): number {
    const direction = isUp ? 'up' : 'down';
    return (this.#latest[direction] = Math.max(sentAt + Math.max(1, this.delay), this.#latest[direction]));
  }
}

const MAX_MESSAGES = 2_000;

/** All messages of a run. */
export class Network {
  readonly #envelopes: Envelope[] = [];
  /** Messages that have neither arrived nor been lost. */
  readonly #inFlight = new Set<Envelope>();

  get count(): number {
    return this.#envelopes.length;
  }

  get isIdle(): boolean {
    return this.#inFlight.size === 0;
  }

  send(outgoing: OutgoingMessage, sentAt: number, arrivesAt: number): Envelope {
    if (this.#envelopes.length === MAX_MESSAGES)
      throw new Error(`more than ${MAX_MESSAGES} messages were sent`);
    const envelope: Envelope = { ...outgoing, sentAt, arrivesAt };
    this.#envelopes.push(envelope);
    this.#inFlight.add(envelope);
    return envelope;
  }

  /** Returns false if the message was lost in transit. */
  deliver(envelope: Envelope): boolean {
    return this.#inFlight.delete(envelope);
  }

  /** Drops every in-flight message to or from one user, and returns how many there were. */
  dropAll(who: number, at: number): number {
    const lost = [...this.#inFlight].filter((envelope) => envelope.who === who);
    for (const envelope of lost) {
      envelope.lostAt = at;
      this.#inFlight.delete(envelope);
    }
    return lost.length;
  }

  get flights(): MessageRecord[] {
    return this.#envelopes.map(({ who, isUp, sentAt, arrivesAt, label, author, lostAt }) => ({
      who,
      isUp,
      sentAt,
      arrivesAt,
      label,
      ...(author !== undefined && { author }),
      ...(lostAt !== undefined && { lostAt }),
    }));
  }
}
