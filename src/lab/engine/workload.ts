import type { Luck } from './rng.ts';
import { drawKey, type Popularity } from './popularity.ts';
import { read, write, type Visit } from './visits.ts';

const batch = 256;

/**
 * What clients ask for. It is drawn ahead, many requests at a time: the table of popularity is too large for the processor’s
 * nearest caches, and look-ups that follow each other wait for memory together.
 */
export class Wishes {
  readonly #keys = new Int32Array(batch);
  readonly #ops = new Uint8Array(batch);
  #used = batch;
  readonly #popularity: Popularity;
  readonly #writes: number;
  readonly #luck: Luck;

  /** `writes` is their share of all requests. */
  constructor(popularity: Popularity, writes: number, luck: Luck) {
    this.#popularity = popularity;
    this.#writes = writes;
    this.#luck = luck;
  }

  /** Gives a request its key and its operation. */
  fillIn(request: Visit): void {
    if (this.#used === batch) this.#draw();
    const next = this.#used++;
    request.key = this.#keys[next] as number;
    request.op = this.#ops[next] as number;
  }

  #draw(): void {
    for (let i = 0; i < batch; i += 1) {
      this.#keys[i] = drawKey(this.#popularity, this.#luck);
      this.#ops[i] = this.#writes > 0 && this.#luck.strikes(this.#writes) ? write : read;
    }
    this.#used = 0;
  }
}
