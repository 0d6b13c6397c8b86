import { activities } from '../metrics/trace.ts';
import { cacheMiss, following, read, sharing, strongRead, zombie, needsOwnWrite } from './request.ts';
import type { Simulation } from './simulation.ts';
import type { Request, CallState, SharedCall } from './state.ts';
import { spend } from '../metrics/tracing.ts';

/** Returns true if the request joins a call in flight. Otherwise later requests can join this one. */
export function joinSharedCall(
  { events, operations }: Simulation,
  request: Request,
  call: CallState,
): boolean {
  // A call that started earlier may return a value that is too old for these reads.
  if (request.op !== read || (request.flags & strongRead) !== 0 || needsOwnWrite(request)) return false;
  const index = (call.sharedCalls[request.parent?.instance?.index ?? 0] ??= new Map<number, SharedCall>());
  const id =
    (request.key * operations.length + request.operation.index) * (call.to.shards + 1) + request.shard;
  const shared = index.get(id);
  if (!shared) {
    index.set(id, (request.shared = { index, id, followers: [] }));
    return false;
  }
  request.state = following;
  spend(request, activities.coalesced, events.now);
  shared.followers.push(request);
  return true;
}

/** Passes the outcome of a shared call to its followers. */
export function shareOutcome({ events, requests }: Simulation, leader: Request, failure: number): void {
  const { index, id, followers } = leader.shared as SharedCall;
  leader.shared = undefined;
  index.delete(id);
  for (const follower of followers) {
    if (follower.state === zombie) {
      requests.release(follower);
      continue;
    }
    follower.failure = failure;
    follower.flags |= leader.flags & cacheMiss;
    follower.served = leader.served;
    follower.found = leader.found;
    follower.foundAt = leader.foundAt;
    follower.state = sharing;
    events.schedule(events.now, follower.id);
  }
}
