import { sameKey } from '../core/request.ts';
import type { Simulation } from '../core/simulation.ts';
import { versioned } from './obligations.ts';
import type { NumberTable } from './versions.ts';
import type { Request, ComponentState, Instance } from '../core/state.ts';

/** Packs where a read found its value into one number. */
export const encodeSource = ({ index }: ComponentState, isReplica: boolean): number =>
  index * 2 + Number(isReplica);
/** Adds the source from which a cache had an already stale value, or -1. */
export const withOrigin = (source: number, origin: number): number => source | (((origin + 1) & 0xff) << 8);
export const decodeSource = (
  source: number,
): { componentIndex: number; isReplica: boolean; origin: number } => ({
  componentIndex: (source & 0xff) >> 1,
  isReplica: source % 2 === 1,
  origin: (source >> 8) - 1,
});

/** A key lives in one shard, so all shards can share one table for each position in a shard. */
const tableOf = ({ versions }: ComponentState, instance: Instance | undefined): NumberTable =>
  versions[instance?.copy ?? 0] as NumberTable;

export const versionAt = (
  { versions }: Simulation,
  component: ComponentState,
  instance: Instance | undefined,
  key: number,
): number => tableOf(component, instance).get(versions.slotOf(key));

export function storeVersion(
  { versions }: Simulation,
  component: ComponentState,
  instance: Instance | undefined,
  key: number,
  version: number,
): void {
  const table = tableOf(component, instance);
  const slot = versions.slotOf(key);
  if (version > table.get(slot)) table.set(slot, version);
}

/** Finds the version that a store returns, if it holds the data that the read is about. */
export function readStore(sim: Simulation, request: Request): void {
  if ((request.served & versioned) === 0) return;
  const { component, instance } = request;

  request.found = versionAt(sim, component, instance, request.key);
  const isReplica = instance !== undefined && component.primary[instance.shard] !== instance.copy;
  request.foundAt = encodeSource(component, isReplica);
}

/** Applies a write. Returns false if the store recognises its idempotency key and does nothing. */
export function writeStore(sim: Simulation, request: Request): boolean {
  const { component, write } = request;
  if (write === undefined || (request.flags & sameKey) === 0) return true;
  if (!write.apply(component.index, request.path, request.idempotencyKey)) return false;
  storeVersion(sim, component, request.instance, request.key, request.version);
  return true;
}
