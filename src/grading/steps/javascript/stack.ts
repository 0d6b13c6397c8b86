/** Reads the variables of the running functions. */
import type { Declaration, Entry, Frame } from '../../../domain/steps/recording.ts';
import { snapshotLimits, type Snapshot } from '../language.ts';
import type { HeapReader } from './heap.ts';

type Reader = [
  name: string,
  read: () => unknown,
  scope: Declaration['scope'],
  offset: number,
  line: number,
  owner?: number,
];

/** Returns a reader for each variable in scope. It is false in a call that is not recorded. */
export type Scope = (() => Reader[]) | false;

/** A function at one of its lines. */
export interface CodePlace extends Omit<Frame, 'variables' | 'declarations'> {
  scope: Scope;
  /** Where it was called, or registered as a callback. */
  origin: CodePlace | undefined;
}

/** `running` is innermost first. The functions that started the outermost one are added. */
export function readStack(
  running: readonly CodePlace[],
  heap: HeapReader,
): Pick<Snapshot, 'stack' | 'omittedFrames'> {
  const limit = snapshotLimits.frames;
  const places = [...running];
  const omitted = places.splice(limit - 1, places.length - limit);
  for (let place = places.at(-1)?.origin; place && places.length < limit; place = place.origin)
    places.push({ ...place, isAsyncCaller: true });
  const stack = places.map((place) => readFrame(place, heap)).reverse();
  return { stack, omittedFrames: omitted.length || undefined };
}

function readFrame(place: CodePlace, heap: HeapReader): Frame {
  const { scope: readers, origin: _, ...frame } = place;
  const variables: Entry[] = [];
  const declarations: Declaration[] = [];
  for (const [name, read, scope, offset, line, owner] of readers ? readers() : []) {
    try {
      variables.push([name, heap.add(read())]);
      declarations.push({ scope, offset, line, owner });
    } catch {
      // It is not initialised yet, like `this` before `super()`.
    }
  }
  return { ...frame, variables, declarations };
}
