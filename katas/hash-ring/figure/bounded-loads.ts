import { ownersFrom, type Member, type Point } from './circle.ts';

/** The nodes at one time, and their points clockwise. */
export interface RingState {
  members: readonly Member[];
  points: readonly Point[];
}

/** The ring's own, if it is told none. */
const LOAD_FACTOR = 1.25;

/** How many of `keys` placed keys a node may hold; none if it has left. */
export function loadBound(members: readonly Member[], node: string, keys: number): number {
  const total = members.reduce((sum, { weight }) => sum + weight, 0);
  const weight = members.find((member) => member.node === node)?.weight ?? 0;
  return total === 0 ? 0 : Math.ceil((LOAD_FACTOR * keys * weight) / total);
}

/** Where placed keys lie, with bounded loads: nothing is kept but who holds which key, and loads are counted anew. */
export class BoundedLoadModel {
  readonly owners: (string | undefined)[];
  readonly #positions: readonly number[];

  constructor(positions: readonly number[]) {
    this.#positions = positions;
    this.owners = positions.map(() => undefined);
  }

  /** The ring has become this one: moves the keys that cannot stay, and places those that are not placed yet. */
  rebalance(ring: RingState): void {
    const loads = new Map<string, number>();
    for (const node of this.owners) if (node !== undefined) loads.set(node, (loads.get(node) ?? 0) + 1);
    const placed = [...this.owners.keys()].filter((key) => this.owners[key] !== undefined);
    const moving = placed.toReversed().filter((key) => {
      const node = this.owners[key] ?? '';
      const load = loads.get(node) ?? 0;
      if (load <= loadBound(ring.members, node, placed.length)) return false;
      loads.set(node, load - 1);
      return true;
    });
    for (const key of moving.reverse()) this.#assign(key, ring, loads, placed.length);
    let keys = ring.members.length > 0 ? placed.length : 0;
    for (const [key, node] of this.owners.entries())
      if (node === undefined) this.#assign(key, ring, loads, ++keys);
  }

  #assign(key: number, { members, points }: RingState, loads: Map<string, number>, keys: number): void {
    this.owners[key] = undefined;
    for (const node of ownersFrom(points, this.#positions[key] ?? 0)) {
      const load = loads.get(node) ?? 0;
      if (load >= loadBound(members, node, keys)) continue;
      loads.set(node, load + 1);
      this.owners[key] = node;
      return;
    }
  }
}
