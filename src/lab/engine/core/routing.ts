import { balancerPolicies } from '../../model/kinds.ts';
import type { Instance } from '../components/instance.ts';
import type { CallState, ComponentState } from '../components/component-state.ts';
import { write, type Request } from './request.ts';

const [roundRobin, random, twoChoices] = balancerPolicies.keys();

/** Chooses the instance for a request. Returns `down` if none is up, and `own` if the learner's hash ring threw. */
export function route({ to, policy }: CallState, request: Request): Instance | 'down' | 'own' {
  if (to.instances.length === 1) return ifUp(to.instances[0] as Instance);
  return to.shards > 0 ? byKey(to, request) : byPolicy(to, policy);
}

function byPolicy(component: ComponentState, policy: number): Instance | 'down' {
  if (component.downCount > 0) return nextUp(component);
  if (policy === roundRobin) return nextInRotation(component);
  if (policy === random) return pickRandom(component);
  if (policy === twoChoices) return lessBusy(pickRandom(component), pickRandom(component));
  return leastBusy(component);
}

/** Writes go to the primary of a shard, reads to its replicas if it has any. */
function byKey(component: ComponentState, { key, op }: Request): Instance | 'down' | 'own' {
  const { instances, shards } = component;
  const shard = component.shardOf(key);
  if (shard < 0) return 'own';
  const perShard = instances.length / shards;
  const first = shard * perShard;
  const primary = instances[first + (component.primary[shard] as number)] as Instance;
  if (perShard === 1 || op === write) return ifUp(primary);
  for (let tried = 0; tried < perShard; tried += 1) {
    const instance = instances[first + (component.cursor = (component.cursor + 1) % perShard)] as Instance;
    if (instance !== primary && instance.up) return instance;
  }
  return ifUp(primary);
}

const ifUp = (instance: Instance): Instance | 'down' => (instance.up ? instance : 'down');

export function nextInRotation(component: ComponentState): Instance {
  component.cursor = (component.cursor + 1) % component.instances.length;
  return component.instances[component.cursor] as Instance;
}

const pickRandom = ({ instances, routingRng }: ComponentState): Instance =>
  instances[Math.floor(routingRng.fraction() * instances.length)] as Instance;

const lessBusy = (one: Instance, other: Instance): Instance => (other.inFlight < one.inFlight ? other : one);

/** Starts at the round-robin position, so that ties rotate, and stops at the first idle instance. */
function leastBusy(component: ComponentState): Instance {
  const { instances } = component;
  let best = nextInRotation(component);
  for (let step = 1; step < instances.length && best.inFlight > 0; step += 1) {
    best = lessBusy(best, instances[(component.cursor + step) % instances.length] as Instance);
  }
  return best;
}

/** While any instance is down, every policy falls back to round robin over the live ones. */
function nextUp(component: ComponentState): Instance | 'down' {
  for (let left = component.instances.length; left > 0; left -= 1) {
    const instance = nextInRotation(component);
    if (instance.up) return instance;
  }
  return 'down';
}
