import { hash32 } from './hash';

export interface HashRingOptions {
  /** Virtual nodes per node of weight 1 (stage 3). */
  vnodes?: number;
  /** Maps a string to a position from 0 to 4,294,967,295. */
  hash?: (text: string) => number;
  /** A node's maximum load as a multiple of its fair share (stage 5). */
  loadFactor?: number;
}

export class HashRing {
  /** The nodes' positions on the ring, sorted by `at`. */
  #points: { at: number; node: string }[] = [];
  readonly #weights = new Map<string, number>();
  readonly #hash: (text: string) => number;
  readonly #vnodes: number;
  readonly #loadFactor: number;
  readonly #placed = new Map<string, string>();

  constructor(options: HashRingOptions = {}) {
    const { vnodes, hash, loadFactor } = { vnodes: 128, hash: hash32, loadFactor: 1.25, ...options };
    this.#hash = hash;
    this.#vnodes = vnodes;
    this.#loadFactor = loadFactor;
  }

  get nodes(): string[] {
    return [...this.#weights.keys()];
  }

  get(key: string): string | undefined {
    return this.#walk(key).next().value;
  }

  add(node: string, weight = 1): void {
    this.#weights.set(node, weight);
    this.#points = this.#points.filter((point) => point.node !== node);
    for (let i = 0; i < Math.floor(this.#vnodes * weight); i++)
      this.#points.push({ at: this.#hash(`${node}#${i}`), node });
    this.#points.sort((a, b) => a.at - b.at || (a.node < b.node ? -1 : 1));
    this.#rebalance();
  }

  remove(node: string): void {
    this.#weights.delete(node);
    this.#points = this.#points.filter((point) => point.node !== node);
    this.#rebalance();
  }

  getN(key: string, n: number): string[] {
    return [...new Set(this.#walk(key))].slice(0, n);
  }

  place(key: string): string | undefined {
    return this.locate(key) ?? this.#put(key, this.#placed.size + 1);
  }

  release(key: string): void {
    this.#placed.delete(key);
    this.#rebalance();
  }

  locate(key: string): string | undefined {
    return this.#placed.get(key);
  }

  get loads(): Map<string, number> {
    return new Map(this.nodes.map((node) => [node, this.#load(node)]));
  }

  *#walk(key: string): Generator<string, undefined> {
    const position = this.#hash(key);
    const points = this.#points;
    let low = 0;
    let high = points.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((points[middle]?.at ?? 0) < position) low = middle + 1;
      else high = middle;
    }
    for (let i = 0; i < points.length; i++) yield points[(low + i) % points.length]?.node ?? '';
  }

  #load(node: string): number {
    let load = 0;
    for (const each of this.#placed.values()) if (each === node) load++;
    return load;
  }

  #bound(node: string, keys: number): number {
    const total = [...this.#weights.values()].reduce((sum, weight) => sum + weight, 0);
    return Math.ceil((this.#loadFactor * keys * (this.#weights.get(node) ?? 0)) / total);
  }

  #put(key: string, keys: number): string | undefined {
    const node = this.getN(key, Infinity).find((each) => this.#load(each) < this.#bound(each, keys));
    if (node) this.#placed.set(key, node);
    return node;
  }

  #rebalance(): void {
    const keys = this.#placed.size;
    for (const [key, node] of this.#placed)
      if (this.#load(node) > this.#bound(node, keys)) this.#put(key, keys);
  }
}
