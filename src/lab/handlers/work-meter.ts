const workPerSlice = 6_000;

/**
 * Counts work, which grows with the real time that a run has taken, but is the same on every machine. A run pauses after
 * each slice of it, to report its progress.
 */
export class WorkMeter {
  work = 0;
  slices = 1;
  readonly #maxSlices: number;

  constructor(maxSlices: number) {
    this.#maxSlices = maxSlices;
  }

  get isExhausted(): boolean {
    return this.slices >= this.#maxSlices;
  }

  /** Starts the next slice if the current one is used up, and returns whether it did. */
  startSlice(): boolean {
    const isUsedUp = this.work >= this.slices * workPerSlice;
    if (isUsedUp) this.slices += 1;
    return isUsedUp;
  }
}
