import type { Random } from '../../../kit/random.ts';

/**
 * The kit's random generator as a class. All streams share its methods, so V8 can inline them, which it cannot
 * do with a closure per stream.
 */
export class Rng {
  readonly #state: Int32Array;

  constructor({ uint32 }: Random) {
    this.#state = Int32Array.of(uint32(), uint32(), uint32(), uint32());
  }

  /** A copy of the kit's `step`, which becomes slow once it has seen a plain array (see `EventQueue`). */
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

  /** Uniform in [0, 1). */
  fraction(): number {
    return this.uint32() / 4294967296;
  }

  /** True with this probability. */
  chance(probability: number): boolean {
    return this.uint32() < probability * 4294967296;
  }
}
