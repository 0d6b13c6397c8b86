import type { Traffic } from '../../model/traffic.ts';

/*
 * What a request has achieved is a set of bits. A component that serves it grants some, and a response passes
 * them to the caller. Three have fixed meanings; the others stand for the dependencies of the operation.
 */

/** A write has reached a durable store, or a read has the value from one. */
export const stored = 1;
/** A read has reached a store that receives the writes of its key, so its version can be compared. */
export const versioned = 2;
/** An optional call has failed. */
export const degraded = 4;
const firstDependency = 8;

export interface Obligations {
  /** The bits without which a response fails, and those without which it is degraded. */
  needed: number;
  wanted: number;
  /** The bits without which an acknowledged write is lost. */
  eventual: number;
  dependencies: { name: string; bit: number }[];
}

export function obligationsOf({ name, writes, obligation, needs, eventually, wants }: Traffic): Obligations {
  const dependencies = [...needs, ...eventually, ...wants].map((name, i) => ({
    name,
    bit: firstDependency << i,
  }));
  const bits = (from: number, { length }: readonly string[]): number =>
    ((1 << length) - 1) * (firstDependency << from);
  const mustStore = obligation === 'stored' ? stored : 0;
  return {
    // Unnamed reads have no obligation: such a design may leave its storage out.
    needed: bits(0, needs) | (name !== undefined && writes === 0 ? mustStore : 0),
    eventual: bits(needs.length, eventually) | mustStore,
    wanted: bits(needs.length + eventually.length, wants),
    dependencies,
  };
}
