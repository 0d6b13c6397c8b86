import type { Random } from '../../../kit/random.ts';

/**
 * A stream of random bits of the kit’s kind. As a class, whose code is the same for all streams: the compiler can put it in
 * place, where it would have to call a function that each stream has of its own.
 */
export class Rng {
  readonly #state: Int32Array;

  constructor({ uint32 }: Random) {
    this.#state = Int32Array.of(uint32(), uint32(), uint32(), uint32());
  }

  /** A whole number below 2^32: the kit's `step`, which is slow once it has seen a plain array (`agenda.ts` says why). */
  uint32(): number {
    const state = this.#state;
    const a = state[0] as number;
    const b = state[1] as number;
    const c = (state[2] as number) ^ a;
    const d = (state[3] as number) ^ b;
    state[0] = a ^ d;
    state[1] = b ^ c;
    state[2] = c ^ (b << 9);
    state[3] = (d << 11) | (d >>> 21);
    const mixed = Math.imul(b, 5);
    return Math.imul((mixed << 7) | (mixed >>> 25), 9) >>> 0;
  }

  /** A fraction from 0 up to 1. */
  fraction(): number {
    return this.uint32() / 4294967296;
  }

  /** True with this probability. */
  chance(probability: number): boolean {
    return this.uint32() < probability * 4294967296;
  }
}
