import type { Rng } from '../random/rng.ts';
import { sampleKey, type KeyDistribution } from './key-distribution.ts';
import { read, write } from '../core/request.ts';
import type { Request } from '../core/state.ts';

const batchSize = 256;

/**
 * Generates the keys and operations of requests. They are sampled in batches: the alias table does not fit in
 * the CPU's fastest caches, and consecutive lookups overlap their memory latency.
 */
export class Workload {
  readonly #keys = new Int32Array(batchSize);
  readonly #ops = new Uint8Array(batchSize);
  #used = batchSize;
  readonly #keyDistribution: KeyDistribution;
  readonly #writes: number;
  readonly #rng: Rng;

  /** `writes` is the share of requests that write. */
  constructor(keyDistribution: KeyDistribution, writes: number, rng: Rng) {
    this.#keyDistribution = keyDistribution;
    this.#writes = writes;
    this.#rng = rng;
  }

  assign(request: Request): void {
    if (this.#used === batchSize) this.#refill();
    const next = this.#used++;
    request.key = this.#keys[next] as number;
    request.op = this.#ops[next] as number;
  }

  #refill(): void {
    for (let i = 0; i < batchSize; i += 1) {
      this.#keys[i] = sampleKey(this.#keyDistribution, this.#rng);
      this.#ops[i] = this.#writes > 0 && this.#rng.chance(this.#writes) ? write : read;
    }
    this.#used = 0;
  }
}
