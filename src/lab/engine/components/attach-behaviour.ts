import type { LearnerCode } from '../../model/learner-code.ts';
import { guard } from './guard.ts';
import { circuitBreaker, providerQuota, rateLimiter } from './admission-control.ts';
import { LruStore, learnerStore } from './cache-store.ts';
import type { ComponentState } from '../core/state.ts';
import { LearnerBalancerAdapter } from './learner-balancer.ts';
import { learnerBreaker } from './learner-breaker.ts';

/** Keeps a flapping circuit breaker from flooding the timeline. */
const maxBreakerLogEntries = 8;

/**
 * Gives a component its sharding function, admission control and cache store. The learner's code replaces the
 * built-in ones, and a load balancer's policy. The component must already have its calls.
 */
export function attachBehaviour(component: ComponentState, own: LearnerCode | undefined, keys: number): void {
  const { config, shards, now } = component;
  if (shards > 1)
    component.shardOf = own?.ring ? learnerRing(component, own.ring) : (key) => hashKey(key) % shards;
  if (config.kind === 'limiter')
    component.admission = guard(component, () => rateLimiter(config, own)) ?? brokenStandIn;
  if (config.kind === 'external') component.admission = providerQuota(config);
  if (config.kind === 'breaker') {
    const log = (at: number, event: 'opens' | 'closes'): void => {
      if (component.log.length < maxBreakerLogEntries) component.log.push({ at, event });
    };
    const { breaker } = own ?? {};
    const options = { window: config.window, failureRate: config.errors, openMs: config.openMs, now };
    component.admission = breaker
      ? (guard(component, () => learnerBreaker(component, breaker(options), log)) ?? brokenStandIn)
      : circuitBreaker(config, log);
  }
  if (config.kind === 'balancer' && config.policy !== 'random' && own?.balancer) {
    // The key, not the balancer, decides where a call to a cache or a database goes.
    for (const call of component.calls.filter(({ to }) => to.shards === 0))
      call.learnerBalancer = new LearnerBalancerAdapter(call, config.policy, own.balancer);
  }
  if (config.kind === 'cache') {
    const options = { capacity: config.entries, ttlMs: config.ttlMs, now };
    const { memory } = own ?? {};
    component.store = memory
      ? (guard(component, () => learnerStore(memory, shards, options)) ?? brokenStandIn)
      : new LruStore(keys, shards, options);
  }
}

/** Replaces learner code whose constructor threw, so that every later use fails too. */
const fail = (): never => {
  throw new Error('the constructor threw');
};
const brokenStandIn = { admits: fail, has: fail, put: fail, delete: fail, clear: fail };

function learnerRing(
  component: ComponentState,
  make: NonNullable<LearnerCode['ring']>,
): (key: number) => number {
  const ring = guard(component, () => {
    const created = make();
    for (let node = 0; node < component.shards; node += 1) created.add(String(node));
    return created;
  });
  const nodeOf = (key: number): number => {
    const name = ring?.get(String(key));
    const node = Number(name);
    if (Number.isInteger(node) && node >= 0 && node < component.shards) return node;
    throw new Error(`unknown node: \`get('${String(key)}')\` returned ${String(name)}`);
  };
  return (key) => guard(component, () => nodeOf(key)) ?? -1;
}

/** MurmurHash3's finaliser, so that adjacent keys land on unrelated shards. */
export function hashKey(key: number): number {
  let h = Math.imul(key ^ (key >>> 16), 0x85ebca6b);
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
  return (h ^ (h >>> 16)) >>> 0;
}
