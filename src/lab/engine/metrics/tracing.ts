import type { ComponentState, Request } from '../core/state.ts';
import { activities, encodePlace, downstream, CallTrace } from './trace.ts';

/** Notes what a traced request does from now on, at its own component. */
export function spend(request: Request, activity: number, now: number): void {
  if (request.trace !== undefined) spendAt(request, request.component.index, activity, now);
}

export function spendAt({ trace }: Request, componentIndex: number, activity: number, now: number): void {
  trace?.enter(encodePlace(componentIndex, activity), now);
}

/** An instance that is cut off still gets calls for as long as it counts as healthy. */
function likelyActivityAt({ instances }: ComponentState): number {
  const dropsCalls = instances.some(({ cutOff, healthy, unanswered }) => cutOff && healthy && unanswered > 0);
  return dropsCalls ? activities['no-response'] : activities.service;
}

/** Ends a request's trace and detaches it. If the request is unfinished, adds the calls that it still waits for. */
export function takeTrace(request: Request, now: number): CallTrace | undefined {
  const { trace, child } = request;
  if (trace === undefined) return undefined;
  request.trace = undefined;
  if (trace.place === downstream && request.pendingCalls > 0) {
    const inner = child?.parent === request && child.call !== undefined ? takeTrace(child, now) : undefined;
    // Of parallel calls only the last is known. If that one has finished, the time goes to the callee as a whole.
    const callee = request.component.calls[request.callIndex - 1]?.to ?? request.component;
    if (inner) trace.absorb(inner);
    else trace.add(encodePlace(callee.index, likelyActivityAt(callee)), now - trace.since);
  }
  trace.enter(downstream, now);
  return trace;
}
