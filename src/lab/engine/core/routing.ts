import { balancerPolicies } from '../../model/setting-values.ts';
import { versionAt } from '../data/stores.ts';
import { strongRead, write, needsOwnWrite } from './request.ts';
import type { Simulation } from './simulation.ts';
import type { Request, ComponentState, CallState, Instance } from './state.ts';

const [roundRobin, random, twoChoices] = balancerPolicies.keys();

/** Chooses the instance for a request. Returns `down` if that is down, and `own` if the learner's code threw. */
export function route(sim: Simulation, call: CallState, request: Request): Instance | 'down' | 'own' {
  const { to, learnerBalancer } = call;
  if (learnerBalancer !== undefined) {
    const picked = learnerBalancer.pick(request);
    return picked ? ifUp(picked) : 'own';
  }
  if (to.instances.length === 1) return ifUp(to.instances[0] as Instance);
  if (to.shards > 0) return byKey(sim, to, request);
  // If every instance fails its health check, a balancer tries them all.
  const candidates = call.checksHealth && to.healthy.length > 0 ? to.healthy : to.running;
  const instance = byPolicy(to, candidates, call.policy);
  return ifUp(instance === request.twin?.instance ? otherThan(instance, candidates) : instance);
}

function byPolicy(component: ComponentState, candidates: readonly Instance[], policy: number): Instance {
  if (policy === roundRobin) return nextInRotation(component, candidates);
  if (policy === random) return pickRandom(component, candidates);
  if (policy === twoChoices)
    return lessBusy(pickRandom(component, candidates), pickRandom(component, candidates));
  return leastBusy(component, candidates);
}

/** Writes and strong reads go to the primary of a shard, other reads to its replicas if it has any. */
function byKey(sim: Simulation, component: ComponentState, request: Request): Instance | 'down' | 'own' {
  const { instances, copies, cursors } = component;
  const shard = request.shard >= 0 ? request.shard : component.shardOf(request.key);
  if (shard < 0) return 'own';
  const first = shard * copies;
  const primary = instances[first + (component.primary[shard] as number)] as Instance;
  const mayUseReplica = copies > 1 && request.op !== write && (request.flags & strongRead) === 0;
  for (let left = mayUseReplica ? copies : 0; left > 0; left -= 1) {
    const offset = (cursors[shard] as number) + 1;
    const instance = instances[first + (cursors[shard] = offset < copies ? offset : 0)] as Instance;
    if (!instance.healthy || instance === request.twin?.instance) continue;
    if (instance === primary && !component.primaryReads) continue;
    if (needsOwnWrite(request) && versionAt(sim, component, instance, request.key) < request.version) break;
    return ifUp(instance);
  }
  return primary.healthy || component.healthy.length === 0 ? ifUp(primary) : 'down';
}

const ifUp = (instance: Instance): Instance | 'down' => (instance.up ? instance : 'down');

export function nextInRotation(component: ComponentState, candidates: readonly Instance[]): Instance {
  if (++component.cursor >= candidates.length) component.cursor = 0;
  return candidates[component.cursor] as Instance;
}

const otherThan = (instance: Instance, candidates: readonly Instance[]): Instance =>
  candidates[(candidates.indexOf(instance) + 1) % candidates.length] as Instance;

const pickRandom = ({ routingRng }: ComponentState, candidates: readonly Instance[]): Instance =>
  candidates[Math.floor(routingRng.fraction() * candidates.length)] as Instance;

/** What a balancer knows of an instance's load: its own calls that have had no response. */
const openCalls = ({ inFlight, unanswered }: Instance): number => inFlight + unanswered;

const lessBusy = (one: Instance, other: Instance): Instance =>
  openCalls(other) < openCalls(one) ? other : one;

/** Starts at the round-robin position, so that ties rotate, and stops at the first idle instance. */
function leastBusy(component: ComponentState, candidates: readonly Instance[]): Instance {
  let best = nextInRotation(component, candidates);
  for (let step = 1; step < candidates.length && openCalls(best) > 0; step += 1) {
    best = lessBusy(best, candidates[(component.cursor + step) % candidates.length] as Instance);
  }
  return best;
}
