import type { OwnPart } from '../model/own.ts';
import { attempt } from './caches.ts';
import { breaker, limiter } from './gates.ts';
import { LruMemory, ownMemory } from './memory.ts';
import type { Place } from './part-state.ts';

/** A breaker that opens and closes all the time is told so often. */
const mostNotes = 8;

/** Gives a part what it remembers and decides with: the learner’s own code where there is some, else ours. */
export function equip(place: Place, own: OwnPart | undefined, keys: number): void {
  const { part, shards, now } = place;
  if (shards > 1) place.shardOf = own?.ring ? ownRing(place, own.ring) : (key) => spread(key) % shards;
  if (part.kind === 'limiter') place.gate = attempt(place, () => limiter(part, own)) ?? broken;
  if (part.kind === 'breaker')
    place.gate = breaker(part, (at, what) => {
      if (place.notes.length < mostNotes) place.notes.push({ at, what });
    });
  if (part.kind === 'cache') {
    const options = { capacity: part.entries, ttlMs: part.ttlMs, now };
    const { memory } = own ?? {};
    place.memory = memory
      ? (attempt(place, () => ownMemory(memory, shards, options)) ?? broken)
      : new LruMemory(keys, shards, options);
  }
}

/** Stands where the learner’s code threw before it began: whoever asks it has the same answer. */
const fail = (): never => {
  throw new Error('it could not be made');
};
const broken = { passes: fail, has: fail, put: fail, drop: fail, clear: fail };

function ownRing(place: Place, make: NonNullable<OwnPart['ring']>): (key: number) => number {
  const ring = attempt(place, () => {
    const made = make();
    for (let node = 0; node < place.shards; node += 1) made.add(String(node));
    return made;
  });
  const nodeOf = (key: number): number => {
    const name = ring?.get(String(key));
    const node = Number(name);
    if (Number.isInteger(node) && node >= 0 && node < place.shards) return node;
    throw new Error(`no node: \`get('${String(key)}')\` returned ${String(name)}`);
  };
  return (key) => attempt(place, () => nodeOf(key)) ?? -1;
}

/** Neighbouring keys share nothing: MurmurHash3’s finaliser. */
function spread(key: number): number {
  let h = Math.imul(key ^ (key >>> 16), 0x85ebca6b);
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
  return (h ^ (h >>> 16)) >>> 0;
}
