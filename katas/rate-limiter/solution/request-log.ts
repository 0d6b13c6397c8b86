interface LogEntry {
  at: number;
  cost: number;
  next?: LogEntry;
}

/** The allowed requests, oldest first. A linked list removes its head in constant time. */
export class RequestLog {
  count = 0;
  #oldest: LogEntry | undefined;
  #newest: LogEntry | undefined;

  add(at: number, cost: number): void {
    const entry = { at, cost };
    if (this.#oldest && this.#newest) this.#newest.next = entry;
    else this.#oldest = entry;
    this.#newest = entry;
    this.count += cost;
  }

  /** Removes the requests made at `time` or before. */
  removeUntil(time: number): void {
    while (this.#oldest && this.#oldest.at <= time) {
      this.count -= this.#oldest.cost;
      this.#oldest = this.#oldest.next;
    }
  }

  /**
   * Adds up the costs from the oldest request on, and returns the time of the request at which the sum reaches
   * `place`. Returns Infinity if it never does.
   */
  timeOf(place: number): number {
    let [entry, left] = [this.#oldest, place];
    while (entry && left > entry.cost) {
      left -= entry.cost;
      entry = entry.next;
    }
    return entry?.at ?? Infinity;
  }
}
