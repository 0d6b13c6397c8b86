import { always, onFailure, onMiss } from '../components/call-state.ts';
import { degraded, stored, versioned } from '../data/obligations.ts';
import { extendPath } from '../data/path.ts';
import type { Write } from '../data/write.ts';
import { activities, CallTrace } from '../metrics/trace.ts';
import { sampleKey } from '../workload/key-distribution.ts';
import { componentIndexOf } from './failure.ts';
import {
  awaitingResponses,
  backingOff,
  hasPayload,
  hedging,
  inherit,
  lacksPayload,
  read,
  retried,
  sameKey,
} from './request.ts';
import type { Simulation } from './simulation.ts';
import type { Request, ComponentState, CallState } from './state.ts';
import { spend, spendAt, takeTrace } from '../metrics/tracing.ts';

/** Retry and hedging budgets can save up this many tokens. */
const maxTokens = 100;

/** The type of request that a call sends. */
export const opOf = ({ op }: CallState, request: Request): number => (op < 0 ? request.op : op);

const isRouted = ({ routed }: CallState, { operation }: Request): boolean =>
  routed === undefined || routed[operation.index] === 1;

/** How many times a request makes this call. */
export function callCount(call: CallState, request: Request): number {
  if (call.isPlain && call.when >= always) return call.when === always || call.when === request.op ? 1 : 0;
  return countRepeats(call, request);
}

function countRepeats(call: CallState, request: Request): number {
  const { when, times, extraChance, from } = call;
  if ((when >= 0 && when !== request.op) || !isRouted(call, request)) return 0;
  const { cacheMisses } = request;
  const repeats = when === onMiss ? Math.abs(cacheMisses) : when === onFailure ? Number(cacheMisses < 0) : 1;
  if (repeats === 0) return 0;
  return repeats * (extraChance > 0 && from.rng.chance(extraChance) ? times + 1 : times);
}

/** Creates the child request of a call. Each call of a fan-out samples its own key. */
export function firstAttempt({ events, requests }: Simulation, parent: Request, call: CallState): Request {
  const request = requests.allocate(call.to, parent.operation, events.now);
  inherit(request, parent);
  request.call = call;
  request.parent = parent;
  parent.child = request;
  if (!call.isPlain) applySettings(request, call);
  if (parent.write !== undefined) identifyWrite(request, parent, call);
  if (parent.trace !== undefined) request.trace = new CallTrace(events.now, parent.trace.isTimeline);
  return request;
}

function applySettings(request: Request, call: CallState): void {
  const { operation } = request;
  if (call.op >= 0) request.op = call.op;
  request.flags |= call.flags;
  if (call.metadataOnly && operation.kb > 0) request.flags = (request.flags & ~hasPayload) | lacksPayload;
  if (call.fansOut) {
    request.key = operation.firstKey + sampleKey(operation.distribution, call.from.rng);
    request.flags &= ~sameKey;
  }
  if (call.retryBudget >= 0) call.retryTokens = Math.min(maxTokens, call.retryTokens + call.retryBudget);
}

/** Sets what a store needs to tell a repeated write from a new one. */
function identifyWrite(request: Request, parent: Request, call: CallState): void {
  request.path = extendPath(parent.path, call.index, call.when === onFailure, call.separate);
  if (call.idempotent) request.idempotencyKey ||= parent.createdKey ||= (parent.write as Write).createKey();
}

/** A record for another attempt at the same call. */
function copyOf({ events, requests }: Simulation, request: Request, parent: Request): Request {
  const copy = requests.allocate(request.component, request.operation, events.now);
  inherit(copy, request);
  // The callee clears this flag once it has transferred the payload.
  if ((copy.flags & lacksPayload) === 0 && copy.operation.kb > 0) copy.flags |= hasPayload;
  copy.call = request.call;
  copy.flags |= retried;
  copy.parent = parent;
  copy.shard = request.shard;
  copy.attempt = request.attempt;
  return copy;
}

/**
 * Schedules a retry with exponential backoff and full jitter. Returns false if no attempts or retry budget are
 * left.
 */
export function retry(sim: Simulation, request: Request, parent: Request, failure: number): boolean {
  const { attempt } = request;
  const call = request.call as CallState;
  if (attempt >= call.tries) return false;
  if (call.retryBudget >= 0 && call.retryTokens < 1) {
    (sim.components[componentIndexOf(failure)] as ComponentState).metrics.deniedRetries++;
    return false;
  }
  if (call.retryBudget >= 0) call.retryTokens -= 1;
  const { now } = sim.events;
  const next = copyOf(sim, request, parent);
  parent.child = next;
  next.attempt++;
  next.state = backingOff;
  next.trace = takeTrace(request, now);
  if (next.trace) next.trace.retries += 1;
  spendAt(next, componentIndexOf(failure), activities.backoff, now);
  next.write?.note('retried', call.from.index, failure);
  const maxBackoffMs = call.backoffMs * (1 << (attempt - 1));
  sim.events.schedule(now + call.from.rng.fraction() * maxBackoffMs, next.id);
  return true;
}

/** Prepares the copy of a call that is sent if no response has arrived after `hedgeMs`. */
export function scheduleHedge(sim: Simulation, request: Request, call: CallState): void {
  const { now } = sim.events;
  const hedge = copyOf(sim, request, request.parent as Request);
  hedge.state = hedging;
  hedge.twin = request;
  request.twin = hedge;
  if (request.trace !== undefined) {
    hedge.trace = new CallTrace(now, request.trace.isTimeline);
    request.trace.enter(request.trace.place, now);
    hedge.trace.absorb(request.trace);
    spend(hedge, activities.backoff, now);
  }
  call.hedgeTokens = Math.min(maxTokens, call.hedgeTokens + call.hedgeBudget);
  sim.events.schedule(now + call.hedgeMs, hedge.id);
}

/** Decides what a call that has finally failed means for the request: a fallback, a miss, a gap or a failure. */
export function handleCallFailure(
  { components }: Simulation,
  request: Request,
  call: CallState,
  failure: number,
): void {
  const { component, operation } = request;
  const next = component.calls[call.index + 1];
  const isRead = opOf(call, request) === read;
  if (call.to.scatters && isRead) {
    // Other shards may respond, which gives a partial result.
    request.withheld |= (call.to.grants[operation.index * 2] as number) & ~(stored | versioned);
    request.served |= degraded;
  }
  if (next?.when === onFailure && isRouted(next, request)) {
    request.cacheMisses = -1;
    request.callsLeft = 0;
    request.write?.note('fell-back', component.index, failure);
  } else if (call.isCacheAside) {
    if (isRead && !call.joinsNext) request.cacheMisses = -Math.abs(request.cacheMisses) - 1;
  } else if (call.optional) {
    request.served |= degraded;
    (components[componentIndexOf(failure)] as ComponentState).metrics.degraded++;
    request.write?.note('skipped', component.index, failure);
  } else request.failure ||= failure;
}

/** The component that a request is blocked on: the end of its chain of most recent calls. */
export function blockedOn(request: Request): ComponentState {
  let current = request;
  while (current.state === awaitingResponses) {
    const { child, component, callIndex } = current;
    if (child?.parent !== current) return component.calls[callIndex - 1]?.to ?? component;
    current = child;
  }
  return current.component;
}
