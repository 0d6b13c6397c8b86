import type { Input } from './figure/input.ts';
import { recordTrace } from './figure/check.ts';
import type { Trace } from './figure/trace.ts';
import { Counter, SharedMap, SharedSet, SharedText } from './solution/merging-notes.ts';

/** People with a phone each, what they do to their notes, and what comes of it when phones meet. */
export const play = (input: Input): Trace =>
  recordTrace(input, { counter: Counter, set: SharedSet, map: SharedMap, text: SharedText });
