import type { Random } from '../../../kit/random.ts';

/** The random numbers of the handlers. A workload can make a request draw those of an earlier one, so that IDs collide. */
export class HandlerRandom {
  readonly random: Random;
  /** Never repeats. The end of a UUID comes from here, because no scale makes two whole UUIDs equal. */
  readonly freshRandom: Random;
  #recorded: number[] | undefined;
  #repeated: number[] = [];

  constructor(source: Random) {
    const uint32 = (): number => {
      const drawn = this.#repeated.shift() ?? source.uint32();
      this.#recorded?.push(drawn);
      return drawn;
    };
    const float = (): number => ((uint32() >>> 5) * 2 ** 26 + (uint32() >>> 6)) / 2 ** 53;
    this.freshRandom = source;
    this.random = { ...source, uint32, float };
  }

  /** While `second` runs, handlers draw the numbers that they drew during `first`, and then new ones. */
  async repeat<Result>(
    first: () => Promise<Result>,
    second: (result: Result) => Promise<unknown>,
  ): Promise<void> {
    const recorded: number[] = [];
    this.#recorded = recorded;
    const result = await first();
    this.#recorded = undefined;
    this.#repeated = recorded;
    await second(result);
    this.#repeated = [];
  }
}
