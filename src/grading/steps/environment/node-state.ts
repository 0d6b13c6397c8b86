import type { ClusterSimulation } from '../../../kit/sim/engine/simulation.ts';
import type { PlainData } from '../../../kit/sim/plain.ts';
import type { ProtocolEffect } from '../../programs/protocol.ts';

/** The clock, timers and disk of the node whose handler is running, after the `pending` effects. */
export function nodeState(
  { handling, clock }: ClusterSimulation,
  pending: readonly ProtocolEffect[],
): Record<string, unknown> {
  if (!handling) return {};
  const { process } = handling;
  const now = clock.now();
  const timers = new Map([...process.timers].map(([name, { at }]) => [name, at]));
  const disk = pending.length > 0 ? process.disk.copy() : process.disk;
  for (const each of pending) {
    if (each.effect === 'setTimer') timers.set(each.name, now + process.clock.toVirtual(each.ms));
    if (each.effect === 'clearTimer') timers.delete(each.name);
    if (each.effect === 'set') disk.set(each.key, each.value as PlainData);
    if (each.effect === 'delete') disk.set(each.key, undefined);
    if (each.effect === 'sync') disk.sync();
  }
  const localTime = process.clock.read(now);
  return {
    clock: now,
    ...(localTime !== Math.floor(now) && { 'env.now()': localTime }),
    'timers due': new Map([...timers].sort(([one], [other]) => (one < other ? -1 : 1))),
    'synced to disk': new Map([...disk.synced].filter(([, value]) => value !== undefined)),
    'not synced': disk.unsynced,
  };
}
