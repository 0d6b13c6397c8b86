const initialCapacity = 256;

/**
 * The pending events, as a 4-ary min-heap by time. It is half as deep as a binary heap, and four adjacent
 * children are as fast to compare as two. It uses typed arrays, like everything written per request: the sandbox
 * freezes `Array.prototype`, which makes V8's stores into plain arrays several times slower.
 */
export class EventQueue {
  /** The simulation clock, in ms. */
  now = 0;
  size = 0;
  /** Padded with Infinity, so that all four children can be read without a bounds check. */
  #times = new Float64Array(initialCapacity + 4).fill(Infinity);
  #items = new Int32Array(initialCapacity);

  /** The time of the earliest event, or Infinity. */
  get nextTime(): number {
    return this.#times[0] as number;
  }

  schedule(time: number, item: number): void {
    if (this.size === this.#items.length) this.#grow();
    const times = this.#times;
    const items = this.#items;
    let at = this.size++;
    while (at > 0) {
      const parent = (at - 1) >> 2;
      const parentTime = times[parent] as number;
      if (parentTime <= time) break;
      times[at] = parentTime;
      items[at] = items[parent] as number;
      at = parent;
    }
    times[at] = time;
    items[at] = item;
  }

  /** Removes the earliest event and returns its request ID. The queue must not be empty. */
  pop(): number {
    const times = this.#times;
    const items = this.#items;
    const first = items[0] as number;
    const size = --this.size;
    const time = times[size] as number;
    times[size] = Infinity;
    if (size === 0) return first;
    let at = 0;
    for (let child = 1; child < size; child = at * 4 + 1) {
      // Branchless: which child is earliest is random, so the CPU would mispredict a branch.
      const one = child + +((times[child + 1] as number) < (times[child] as number));
      const other = child + 2 + +((times[child + 3] as number) < (times[child + 2] as number));
      const best = one + (other - one) * +((times[other] as number) < (times[one] as number));
      const earliest = times[best] as number;
      if (earliest >= time) break;
      times[at] = earliest;
      items[at] = items[best] as number;
      at = best;
    }
    times[at] = time;
    items[at] = items[size] as number;
    return first;
  }

  #grow(): void {
    const times = this.#times;
    const items = this.#items;
    this.#times = new Float64Array(2 * items.length + 4).fill(Infinity);
    this.#times.set(times);
    this.#items = new Int32Array(2 * items.length);
    this.#items.set(items);
  }
}
