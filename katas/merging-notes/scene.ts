import type { Input } from './figure/input.ts';
import { recordTrace } from './figure/check.ts';
import type { Trace } from './figure/trace.ts';
import { Counter, SharedMap, SharedSet, SharedText } from './solution/merging-notes.ts';

/** Runs the edits on one replica per person, and merges the replicas that are connected. */
export const play = (input: Input): Trace =>
  recordTrace(input, { counter: Counter, set: SharedSet, map: SharedMap, text: SharedText });
