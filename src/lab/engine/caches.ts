import { failureOf } from './failure.ts';
import type { Memory } from './memory.ts';
import type { Place } from './part-state.ts';
import { read, type Visit } from './visits.ts';

/** Runs the learner’s code, or ours in its place; undefined if it throws, which is noted. */
export function attempt<T>(place: Place, action: () => T): T | undefined {
  try {
    return action();
  } catch (error) {
    noteThrow(place, error);
    return undefined;
  }
}

function noteThrow(place: Place, error: unknown): void {
  if (place.threw !== undefined) return;
  place.threw = inWords(error);
  place.notes.push({ at: place.now(), what: { threw: place.threw } });
}

/** What is thrown may be anything, also what cannot be turned into text. */
function inWords(error: unknown): string {
  try {
    return error instanceof Error ? `${error.name}: ${error.message}` : String(error);
  } catch {
    return 'something that has no text';
  }
}

/** Whether a visit can be answered without asking on: a cache or a CDN has what it wants, or has failed. */
export function isKnown(visit: Visit): boolean {
  const { place } = visit;
  const { memory } = place;
  if (visit.op !== read) {
    forget(visit);
    return false;
  }
  const found = memory === undefined ? place.luck.strikes(place.hits) : lookUp(memory, visit);
  if (found === undefined) {
    visit.failure = failureOf('own', place.index);
    return true;
  }
  if (found) place.meter.hits++;
  else place.meter.misses++;
  return found;
}

/** What is written is no longer what the cache remembers. */
function forget({ place, machine, key }: Visit): void {
  attempt(place, () => place.memory?.drop(machine?.index ?? 0, key));
}

function lookUp(memory: Memory, { place, machine, key, parent, call }: Visit): boolean | undefined {
  const node = machine?.index ?? 0;
  try {
    if (memory.has(node, key)) return true;
  } catch (error) {
    noteThrow(place, error);
    return undefined;
  }
  if (parent !== undefined) parent.missed = Math.max(0, parent.missed) + 1;
  // Whoever fetches it later fills the cache then; otherwise it is as if it were there from now on.
  if (!call?.filled) put(place, node, key);
  return false;
}

/** A visit has made the call with this index. If that fetched what a cache did not have, the cache gets it. */
export function fill({ place, key }: Visit, made: number): void {
  const asked = made > 0 ? place.calls[made - 1] : undefined;
  if (!asked?.filled) return;
  const node = asked.to.shardOf(key);
  if (asked.to.machines[node]?.up) put(asked.to, node, key);
}

function put(cache: Place, node: number, key: number): void {
  try {
    cache.memory?.put(node, key);
  } catch (error) {
    noteThrow(cache, error);
  }
}
