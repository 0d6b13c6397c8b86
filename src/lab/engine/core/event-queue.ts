/** Entries that an agenda has room for at first. */
const initialCapacity = 256;

/**
 * What happens next: a heap in which every entry has four children. Half as deep as a binary one, and
 * four neighbours in memory are as quick to compare as two. The arrays are typed, like all that a request writes to: the
 * sandbox freezes `Array.prototype`, after which V8 takes several times as long to store into a plain one.
 */
export class EventQueue {
  /** The time of the run, in ms. */
  now = 0;
  size = 0;
  /** Infinity behind the last entry, so that all four children can always be looked at. */
  #times = new Float64Array(initialCapacity + 4).fill(Infinity);
  #items = new Int32Array(initialCapacity);

  /** The time of the first entry, or Infinity. */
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

  /** Takes out the first entry; there must be one. */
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
      // Arithmetic in place of `if`: which child comes first is chance, and the processor would guess wrong.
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
    const [times, items] = [this.#times, this.#items];
    this.#times = new Float64Array(2 * items.length + 4).fill(Infinity);
    this.#times.set(times);
    this.#items = new Int32Array(2 * items.length);
    this.#items.set(items);
  }
}
