import { waitingForLock } from '../core/request.ts';
import type { ComponentMetrics } from '../metrics/component-metrics.ts';
import { activities } from '../metrics/trace.ts';
import type { Request } from '../core/state.ts';
import { spend } from '../metrics/tracing.ts';

const maxBuckets = 4_096;
const none = -1;

/**
 * The row locks of one database instance. Writes to a row run one at a time, in the order of arrival. A chained
 * hash table holds the last write for each locked row: a `Map` is slow when it keeps becoming empty.
 */
export class RowLocks {
  readonly #buckets: Int32Array;
  readonly #requests: readonly Request[];
  readonly #metrics: ComponentMetrics;
  #waiting = 0;

  constructor(requests: readonly Request[], metrics: ComponentMetrics, slots: number) {
    this.#metrics = metrics;
    this.#requests = requests;
    this.#buckets = new Int32Array(Math.min(maxBuckets, 1 << (32 - Math.clz32(slots)))).fill(none);
  }

  /** Returns false if the write has to wait. */
  acquire(request: Request, now: number): boolean {
    const { stripes, routingRng } = request.component;
    request.row =
      stripes === 1 ? request.key : request.key * stripes + Math.floor(routingRng.fraction() * stripes);
    request.nextForRow = undefined;
    const last = this.#remove(request.row);
    const bucket = request.row & (this.#buckets.length - 1);
    request.nextInBucket = this.#buckets[bucket] as number;
    this.#buckets[bucket] = request.id;
    if (last === undefined) return true;
    last.nextForRow = request;
    request.state = waitingForLock;
    spend(request, activities.lock, now);
    this.#addWaiting(1, now);
    return false;
  }

  /** Returns the write that receives the lock, if any. */
  release({ row, nextForRow }: Request, now: number): Request | undefined {
    if (nextForRow === undefined) this.#remove(row);
    else this.#addWaiting(-1, now);
    return nextForRow;
  }

  clear(now: number): void {
    this.#buckets.fill(none);
    this.#addWaiting(-this.#waiting, now);
  }

  /** Removes a row's entry from the table, and returns it. */
  #remove(row: number): Request | undefined {
    const bucket = row & (this.#buckets.length - 1);
    let previous: Request | undefined;
    for (let id = this.#buckets[bucket] as number; id !== none; id = previous.nextInBucket) {
      const entry = this.#requests[id] as Request;
      if (entry.row === row) {
        if (previous === undefined) this.#buckets[bucket] = entry.nextInBucket;
        else previous.nextInBucket = entry.nextInBucket;
        return entry;
      }
      previous = entry;
    }
    return undefined;
  }

  #addWaiting(count: number, now: number): void {
    const { backlog, locked } = this.#metrics;
    this.#waiting += count;
    backlog.set(backlog.value + count, now);
    locked.set(locked.value + count, now);
  }
}
