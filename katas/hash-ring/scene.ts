import { recordTrace, type Input, type Trace } from './figure/trace.ts';
import { hash32 } from './solution/hash.ts';
import { HashRing } from './solution/hash-ring.ts';

/** Takes a new `HashRing` through all changes, and asks it for every key before the last one and after it. */
export const play = (input: Input): Trace =>
  recordTrace((hash) => new HashRing({ vnodes: input.vnodes, hash }), hash32, input);
