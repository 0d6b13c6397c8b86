import { recordTrace } from './figure/recorder.ts';
import type { Input, Trace } from './figure/trace.ts';
import { createIds, toText } from './solution/id-generator.ts';

/** Requests IDs from a new generator while moving its clock as the input specifies. */
export const play = (input: Input): Trace =>
  recordTrace((now) => {
    const ids = createIds({ machine: input.machine, now });
    return { next: () => ids.next(), toText };
  }, input);
