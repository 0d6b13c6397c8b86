import type { Cause } from '../model/result.ts';
import { attempt } from './caches.ts';
import { missed, type Call, type Place } from './part-state.ts';
import { drawKey } from './popularity.ts';
import { calling, pausing, type Visit } from './visits.ts';
import type { World } from './world.ts';

/** How often a visit makes a call. */
export function timesOf({ when, times, more, from }: Call, visit: Visit): number {
  if (when >= 0 && when !== visit.op) return 0;
  const wanted = when === missed ? Math.abs(visit.missed) : 1;
  if (wanted === 0) return 0;
  return wanted * (more > 0 && from.luck.strikes(more) ? times + 1 : times);
}

/** The visit that a call leads to, ready to be sent. One of many has a key of its own. */
export function firstTry(world: World, parent: Visit, call: Call): Visit {
  const visit = childOf(world, parent, call);
  const alone = call.times + call.more <= 1;
  visit.key = alone ? parent.key : drawKey(world.popularity, call.from.luck);
  if (call.budget >= 0) call.tokens = Math.min(100, call.tokens + call.budget);
  return visit;
}

/** Tries again, if it may, after a pause that is drawn from a range that doubles with each try. */
export function retry(world: World, { tries, key }: Visit, parent: Visit, call: Call): boolean {
  if (tries >= call.tries || (call.budget >= 0 && call.tokens < 1)) return false;
  if (call.budget >= 0) call.tokens -= 1;
  const next = childOf(world, parent, call);
  next.key = key;
  next.tries = tries + 1;
  next.stage = pausing;
  const longest = call.backoffMs * (1 << (tries - 1));
  world.agenda.add(world.agenda.now + call.from.luck.fraction() * longest, next.id);
  return true;
}

function childOf({ agenda, visits }: World, parent: Visit, call: Call): Visit {
  const visit = visits.make(call.to, agenda.now);
  visit.call = call;
  visit.parent = parent;
  visit.op = call.op < 0 ? parent.op : call.op;
  parent.child = visit;
  return visit;
}

/** Where a visit waits: the part that its last call has led to. */
export function stuckAt(visit: Visit): Place {
  let at = visit;
  while (at.stage === calling) {
    const child = at.child;
    if (child?.parent !== at) break;
    at = child;
  }
  return at.place;
}

/** Why a limiter or a breaker lets nobody pass, if so. */
export function turnedAway(place: Place): Cause | undefined {
  const passes = attempt(place, () => place.gate?.passes(place.now()));
  if (passes === undefined) return 'own';
  return passes ? undefined : place.part.kind === 'breaker' ? 'open' : 'limited';
}
