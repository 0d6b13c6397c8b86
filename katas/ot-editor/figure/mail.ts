import type { Flight } from './trace.ts';
import { USUAL_DELAY } from './input.ts';

/** A message with its payload. */
export type Letter = { -readonly [Key in keyof Flight]: Flight[Key] } & { readonly content: unknown };
export type Draft = Pick<Letter, 'who' | 'isUp' | 'label' | 'author' | 'content'>;

/** One user's connection. It is FIFO in each direction. */
export class Line {
  isOnline = true;
  /** The delay of messages sent from now on, in ms. */
  delay = USUAL_DELAY;
  readonly #latest = { up: 0, down: 0 };

  arrivalOf(isUp: boolean, sentAt: number): number {
    const way = isUp ? 'up' : 'down';
    return (this.#latest[way] = Math.max(sentAt + Math.max(1, this.delay), this.#latest[way]));
  }
}

const MOST = 2_000;

/** All messages of a run. */
export class Mail {
  readonly #letters: Letter[] = [];
  /** Messages that have neither arrived nor been lost. */
  readonly #underWay = new Set<Letter>();

  get count(): number {
    return this.#letters.length;
  }

  get isAllDone(): boolean {
    return this.#underWay.size === 0;
  }

  post(draft: Draft, sentAt: number, arrivesAt: number): Letter {
    if (this.#letters.length === MOST) throw new Error(`more than ${MOST} messages were sent`);
    const letter: Letter = { ...draft, sentAt, arrivesAt };
    this.#letters.push(letter);
    this.#underWay.add(letter);
    return letter;
  }

  /** Returns false if the message was lost in transit. */
  arrives(letter: Letter): boolean {
    return this.#underWay.delete(letter);
  }

  /** Drops every in-flight message to or from one user, and returns how many there were. */
  lose(who: number, at: number): number {
    const lost = [...this.#underWay].filter((letter) => letter.who === who);
    for (const letter of lost) {
      letter.lostAt = at;
      this.#underWay.delete(letter);
    }
    return lost.length;
  }

  get flights(): Flight[] {
    return this.#letters.map(({ who, isUp, sentAt, arrivesAt, label, author, lostAt }) => ({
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
