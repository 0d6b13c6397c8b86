import type { Times } from '../../model/result.ts';

const float = new Float32Array(1);
const bits = new Uint32Array(float.buffer);

/** From 2^-14 ms, or 60 ns, to 2^34 ms, or 199 days. */
const [minExponent, maxExponent] = [-14, 34];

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

  constructor(mantissaBits: 5 | 7) {
    this.#shift = 23 - mantissaBits;
    this.#first = (minExponent + 127) << mantissaBits;
    this.#counts = new Int32Array((maxExponent - minExponent) << mantissaBits);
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
    const bucket = index < 0 ? 0 : index > last ? last : index;
    this.#counts[bucket] = (this.#counts[bucket] as number) + 1;
    this.sum += ms;
    if (ms > this.max) this.max = ms;
  }

  /** The time that this share of them keeps within. */
  quantile(share: number): number {
    let remaining = share * this.count;
    for (const [bucket, count] of this.#counts.entries()) {
      remaining -= count;
      if (count > 0 && remaining <= 0) return Math.min(this.max, this.#midpoint(bucket));
    }
    return this.max;
  }

  /** How many took longer. */
  above(ms: number): number {
    float[0] = ms;
    const bucket = ((bits[0] as number) >>> this.#shift) - this.#first;
    return this.#counts.slice(Math.max(0, bucket + 1)).reduce((sum, count) => sum + count, 0);
  }

  summary(): Times {
    const mean = this.count === 0 ? 0 : this.sum / this.count;
    return {
      p50: this.quantile(0.5),
      p95: this.quantile(0.95),
      p99: this.quantile(0.99),
      mean,
      max: this.max,
    };
  }

  #midpoint(bucket: number): number {
    return bucket === 0 ? 0 : (this.#lowerBound(bucket) + this.#lowerBound(bucket + 1)) / 2;
  }

  /** The least time that is counted at a place. */
  #lowerBound(bucket: number): number {
    bits[0] = (bucket + this.#first) << this.#shift;
    return float[0] as number;
  }
}
