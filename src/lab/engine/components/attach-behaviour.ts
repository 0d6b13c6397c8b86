import type { OwnPart } from '../../model/own.ts';
import { guard } from './cache.ts';
import { circuitBreaker, rateLimiter } from './admission-control.ts';
import { LruStore, learnerStore } from './cache-store.ts';
import type { ComponentState } from './component-state.ts';

/** A breaker that opens and closes all the time is told so often. */
const maxBreakerLogEntries = 8;

/** Gives a part what it remembers and decides with: the learner’s own code where there is some, else ours. */
export function attachBehaviour(component: ComponentState, own: OwnPart | undefined, keys: number): void {
  const { config, shards, now } = component;
  if (shards > 1)
    component.shardOf = own?.ring ? learnerRing(component, own.ring) : (key) => hashKey(key) % shards;
  if (config.kind === 'limiter')
    component.admission = guard(component, () => rateLimiter(config, own)) ?? brokenStandIn;
  if (config.kind === 'breaker')
    component.admission = circuitBreaker(config, (at, event) => {
      if (component.log.length < maxBreakerLogEntries) component.log.push({ at, event });
    });
  if (config.kind === 'cache') {
    const options = { capacity: config.entries, ttlMs: config.ttlMs, now };
    const { memory } = own ?? {};
    component.store = memory
      ? (guard(component, () => learnerStore(memory, shards, options)) ?? brokenStandIn)
      : new LruStore(keys, shards, options);
  }
}

/** Stands where the learner’s code threw before it began: whoever asks it has the same answer. */
const fail = (): never => {
  throw new Error('it could not be made');
};
const brokenStandIn = { admits: fail, has: fail, put: fail, delete: fail, clear: fail };

function learnerRing(component: ComponentState, make: NonNullable<OwnPart['ring']>): (key: number) => number {
  const ring = guard(component, () => {
    const created = make();
    for (let node = 0; node < component.shards; node += 1) created.add(String(node));
    return created;
  });
  const nodeOf = (key: number): number => {
    const name = ring?.get(String(key));
    const node = Number(name);
    if (Number.isInteger(node) && node >= 0 && node < component.shards) return node;
    throw new Error(`no node: \`get('${String(key)}')\` returned ${String(name)}`);
  };
  return (key) => guard(component, () => nodeOf(key)) ?? -1;
}

/** Neighbouring keys share nothing: MurmurHash3’s finaliser. */
function hashKey(key: number): number {
  let h = Math.imul(key ^ (key >>> 16), 0x85ebca6b);
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
  return (h ^ (h >>> 16)) >>> 0;
}
