import type { Times } from '../model/result.ts';

const float = new Float32Array(1);
const bits = new Uint32Array(float.buffer);

/** From 2^-14 ms, or 60 ns, to 2^34 ms, or 199 days. */
const [lowest, highest] = [-14, 34];

/**
 * Counts times by the exponent and the first bits of the mantissa of their floating-point form, so that each is known
 * within the same share of itself: 7 bits are 0.4 %, 5 bits 1.6 %.
 */
export class Histogram {
  count = 0;
  sum = 0;
  max = 0;
  readonly #shift: number;
  readonly #first: number;
  readonly #counts: Int32Array;

  constructor(mantissa: 5 | 7) {
    this.#shift = 23 - mantissa;
    this.#first = (lowest + 127) << mantissa;
    this.#counts = new Int32Array((highest - lowest) << mantissa);
  }

  add(ms: number): void {
    this.count++;
    if (ms === 0) {
      (this.#counts[0] as number)++; // most waits
      return;
    }
    float[0] = ms;
    const index = ((bits[0] as number) >>> this.#shift) - this.#first;
    const last = this.#counts.length - 1;
    const place = index < 0 ? 0 : index > last ? last : index;
    this.#counts[place] = (this.#counts[place] as number) + 1;
    this.sum += ms;
    if (ms > this.max) this.max = ms;
  }

  /** The time that this share of them keeps within. */
  at(share: number): number {
    let left = share * this.count;
    for (const [place, count] of this.#counts.entries()) {
      left -= count;
      if (count > 0 && left <= 0) return Math.min(this.max, this.#middle(place));
    }
    return this.max;
  }

  /** How many took longer. */
  above(ms: number): number {
    float[0] = ms;
    const place = ((bits[0] as number) >>> this.#shift) - this.#first;
    return this.#counts.slice(Math.max(0, place + 1)).reduce((sum, count) => sum + count, 0);
  }

  times(): Times {
    const mean = this.count === 0 ? 0 : this.sum / this.count;
    return { p50: this.at(0.5), p95: this.at(0.95), p99: this.at(0.99), mean, max: this.max };
  }

  #middle(place: number): number {
    return place === 0 ? 0 : (this.#edge(place) + this.#edge(place + 1)) / 2;
  }

  /** The least time that is counted at a place. */
  #edge(place: number): number {
    bits[0] = (place + this.#first) << this.#shift;
    return float[0] as number;
  }
}
