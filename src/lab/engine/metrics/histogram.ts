import type { LatencySummary } from '../../model/findings.ts';

const float = new Float32Array(1);
const bits = new Uint32Array(float.buffer);

/** From 2^-14 ms, or 60 ns, to 2^34 ms, or 199 days. */
const minExponent = -14;
const maxExponent = 34;

const noCounts = new Int32Array(0);

/**
 * A log-linear histogram of durations. A bucket is the exponent and leading mantissa bits of a float, so the
 * relative error is bounded: 0.4 % with 7 bits, 1.6 % with 5.
 */
export class Histogram {
  count = 0;
  sum = 0;
  max = 0;
  readonly #mantissaBits: 5 | 7;
  readonly #shift: number;
  readonly #first: number;
  readonly #buckets: number;
  /** Allocated for the first value, because most histograms of a short run stay empty. */
  #counts = noCounts;

  constructor(mantissaBits: 5 | 7) {
    this.#mantissaBits = mantissaBits;
    this.#shift = 23 - mantissaBits;
    this.#first = (minExponent + 127) << mantissaBits;
    this.#buckets = (maxExponent - minExponent) << mantissaBits;
  }

  add(ms: number): void {
    if (this.count === 0) this.#counts = new Int32Array(this.#buckets);
    this.count++;
    if (ms === 0) {
      (this.#counts[0] as number)++; // the common case for waiting times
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

  /** The union of histograms that all have the same number of mantissa bits. */
  static merge(histograms: readonly Histogram[]): Histogram {
    const [first = new Histogram(5)] = histograms;
    if (histograms.length <= 1) return first;
    const all = new Histogram(first.#mantissaBits);
    for (const other of histograms.filter(({ count }) => count > 0)) {
      if (all.count === 0) all.#counts = new Int32Array(all.#buckets);
      all.count += other.count;
      all.sum += other.sum;
      all.max = Math.max(all.max, other.max);
      for (let i = 0; i < all.#counts.length; i += 1)
        (all.#counts[i] as number) += other.#counts[i] as number;
    }
    return all;
  }

  quantile(share: number): number {
    let remaining = share * this.count;
    for (let bucket = 0; bucket < this.#counts.length; bucket += 1) {
      const count = this.#counts[bucket] as number;
      remaining -= count;
      if (count > 0 && remaining <= 0) return Math.min(this.max, this.#midpoint(bucket));
    }
    return this.max;
  }

  summary(): LatencySummary {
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

  #lowerBound(bucket: number): number {
    bits[0] = (bucket + this.#first) << this.#shift;
    return float[0] as number;
  }
}
