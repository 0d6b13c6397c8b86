import { recordTrace, type Input, type Trace } from './figure/trace.ts';
import { hash32 } from './solution/hash.ts';
import { HashRing } from './solution/hash-ring.ts';

/** Applies the changes to a new `HashRing`, and looks up every key before and after the last one. */
export const play = (input: Input): Trace =>
  recordTrace((hash) => new HashRing({ vnodes: input.vnodes, hash }), hash32, input);
