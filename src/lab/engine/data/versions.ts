/** Integers or times by index, 0 by default. It grows with the highest index that was set. */
export class NumberTable {
  #integers = new Int32Array(0);
  /** A view of the same memory. */
  #times = new Float32Array(0);

  get(index: number): number {
    return index < this.#integers.length ? (this.#integers[index] as number) : 0;
  }

  set(index: number, value: number): void {
    if (index >= this.#integers.length) this.#grow(index);
    this.#integers[index] = value;
  }

  getTime(index: number): number {
    return index < this.#times.length ? (this.#times[index] as number) : 0;
  }

  setTime(index: number, ms: number): void {
    if (index >= this.#times.length) this.#grow(index);
    this.#times[index] = ms;
  }

  #grow(index: number): void {
    const grown = new Int32Array(Math.max(256, 2 * index));
    grown.set(this.#integers);
    this.#integers = grown;
    this.#times = new Float32Array(grown.buffer);
  }
}

/** The number of recent writes for which the time of their replacement is known exactly. */
const historySize = 1 << 18;
const historyIndex = (version: number): number => 2 * (version & (historySize - 1));

/*
 * The offsets of a slot's fields, which are adjacent so that they share a cache line: its latest version, when
 * that and the first one were acknowledged, and when a version that has left the history was last replaced.
 */
const latestVersion = 0;
const acknowledgedAt = 1;
const firstAcknowledgedAt = 2;
const oldReplacedAt = 3;
const fields = 4;

/**
 * The truth that reads are compared with: the latest acknowledged version of each key. Writes are numbered in the
 * order of sending, the last writer wins, and version 0 is the value from before the run. A key gets a slot when
 * it is first written, so memory is bounded by the number of keys.
 */
export class KeyVersions {
  readonly #slots: Int32Array;
  #slotCount = 1;
  #newest = 0;
  /** By slot. */
  readonly #keys = new NumberTable();
  readonly #records = new NumberTable();
  /** A ring with two fields per version: when a newer write was acknowledged, or 0, and its slot. */
  readonly #history = new NumberTable();

  /** `keys` is 0 if nothing writes. */
  constructor(keys: number) {
    this.#slots = new Int32Array(keys);
  }

  /** 0 for a key that has not been written. */
  slotOf(key: number): number {
    return key < this.#slots.length ? (this.#slots[key] as number) : 0;
  }

  latest(key: number): number {
    return this.#records.get(this.slotOf(key) * fields + latestVersion);
  }

  /** Returns the version of a new write. */
  create(key: number): number {
    if (this.#slots[key] === 0) this.#keys.set((this.#slots[key] = this.#slotCount++), key);
    const history = this.#history;
    const entry = historyIndex(++this.#newest);
    const evicted = history.getTime(entry);
    if (evicted > 0) this.#records.setTime(history.get(entry + 1) * fields + oldReplacedAt, evicted);
    history.set(entry + 1, this.slotOf(key));
    history.setTime(entry, 0);
    return this.#newest;
  }

  acknowledge(key: number, version: number, now: number): void {
    const records = this.#records;
    const record = this.slotOf(key) * fields;
    const latest = records.get(record + latestVersion);
    const replaced = Math.min(latest, version);
    if (replaced === 0) records.setTime(record + firstAcknowledgedAt, now);
    else if (this.#isInHistory(replaced)) this.#history.setTime(historyIndex(replaced), now);
    else records.setTime(record + oldReplacedAt, now);
    if (version < latest) return;
    records.set(record + latestVersion, version);
    records.setTime(record + acknowledgedAt, now);
  }

  /** When an outdated version of a key became outdated. Where that is not known exactly, a later time. */
  replacedAt(key: number, version: number): number {
    const records = this.#records;
    const record = this.slotOf(key) * fields;
    if (version === 0) return records.getTime(record + firstAcknowledgedAt);
    const time = this.#isInHistory(version)
      ? this.#history.getTime(historyIndex(version))
      : records.getTime(record + oldReplacedAt);
    return time || records.getTime(record + acknowledgedAt);
  }

  forEachWritten(visit: (key: number, slot: number) => void): void {
    for (let slot = 1; slot < this.#slotCount; slot += 1) visit(this.#keys.get(slot), slot);
  }

  #isInHistory(version: number): boolean {
    return version > this.#newest - historySize;
  }
}
