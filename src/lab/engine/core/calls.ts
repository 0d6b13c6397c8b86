import type { FailureCause } from '../../model/result.ts';
import { guard } from '../components/guard.ts';
import { onMiss, type CallState, type ComponentState } from '../components/component-state.ts';
import { sampleKey } from '../workload/key-distribution.ts';
import { awaitingResponses, backingOff, type Request } from './request.ts';
import type { Simulation } from './simulation.ts';

/** How many times a request makes this call. */
export function callCount({ when, times, extraChance, from }: CallState, request: Request): number {
  if (when >= 0 && when !== request.op) return 0;
  const repeats = when === onMiss ? Math.abs(request.cacheMisses) : 1;
  if (repeats === 0) return 0;
  return repeats * (extraChance > 0 && from.rng.chance(extraChance) ? times + 1 : times);
}

/** Creates the child request of a call. Each call of a fan-out samples its own key. */
export function firstAttempt(sim: Simulation, parent: Request, call: CallState): Request {
  const request = createChild(sim, parent, call);
  const isSingle = call.times + call.extraChance <= 1;
  request.key = isSingle ? parent.key : sampleKey(sim.keyDistribution, call.from.rng);
  if (call.retryBudget >= 0) call.retryTokens = Math.min(100, call.retryTokens + call.retryBudget);
  return request;
}

/**
 * Schedules a retry with exponential backoff and full jitter. Returns false if no attempts or retry budget are
 * left.
 */
export function retry(sim: Simulation, { attempt, key }: Request, parent: Request, call: CallState): boolean {
  if (attempt >= call.tries || (call.retryBudget >= 0 && call.retryTokens < 1)) return false;
  if (call.retryBudget >= 0) call.retryTokens -= 1;
  const next = createChild(sim, parent, call);
  next.key = key;
  next.attempt = attempt + 1;
  next.state = backingOff;
  const maxBackoffMs = call.backoffMs * (1 << (attempt - 1));
  sim.events.schedule(sim.events.now + call.from.rng.fraction() * maxBackoffMs, next.id);
  return true;
}

function createChild({ events, requests }: Simulation, parent: Request, call: CallState): Request {
  const request = requests.allocate(call.to, events.now);
  request.call = call;
  request.parent = parent;
  request.op = call.op < 0 ? parent.op : call.op;
  parent.child = request;
  return request;
}

/** The component that a request is blocked on: the end of its chain of most recent calls. */
export function blockedOn(request: Request): ComponentState {
  let current = request;
  while (current.state === awaitingResponses) {
    const child = current.child;
    if (child?.parent !== current) break;
    current = child;
  }
  return current.component;
}

/** Why a rate limiter or circuit breaker rejects a request now, or undefined if it admits it. */
export function rejectionCause(component: ComponentState): FailureCause | undefined {
  const admitted = guard(component, () => component.admission?.admits(component.now()));
  if (admitted === undefined) return 'own';
  return admitted ? undefined : component.config.kind === 'breaker' ? 'open' : 'limited';
}
