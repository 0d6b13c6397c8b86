/** An item that is due at time `at`. `order` is unique and breaks ties. */
export interface Scheduled {
  at: number;
  order: number;
}

const precedes = (a: Scheduled, b: Scheduled): boolean => a.at < b.at || (a.at === b.at && a.order < b.order);

/** A priority queue of scheduled items, earliest first. It is a binary heap: push and pop take O(log n). */
export class ClusterEventQueue<T extends Scheduled> {
  readonly #heap: T[] = [];

  /** The earliest item, without removing it. */
  get first(): T | undefined {
    return this.#heap[0];
  }

  push(item: T): void {
    const heap = this.#heap;
    let hole = heap.length;
    while (hole > 0) {
      const parentIndex = (hole - 1) >> 1;
      const parent = heap[parentIndex] as T;
      if (!precedes(item, parent)) break;
      heap[hole] = parent;
      hole = parentIndex;
    }
    heap[hole] = item;
  }

  pop(): T | undefined {
    const heap = this.#heap;
    const first = heap[0];
    const last = heap.pop();
    if (last !== undefined && heap.length > 0) this.#siftDown(last);
    return first;
  }

  #siftDown(item: T): void {
    const heap = this.#heap;
    let hole = 0;
    for (;;) {
      let childIndex = 2 * hole + 1;
      if (childIndex >= heap.length) break;
      const right = heap[childIndex + 1];
      if (right !== undefined && precedes(right, heap[childIndex] as T)) childIndex++;
      const child = heap[childIndex] as T;
      if (!precedes(child, item)) break;
      heap[hole] = child;
      hole = childIndex;
    }
    heap[hole] = item;
  }
}
