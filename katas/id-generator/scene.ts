import { recordTrace } from './figure/recorder.ts';
import type { Input, Trace } from './figure/trace.ts';
import { createIds, toText } from './solution/id-generator.ts';

/** Asks a new generator for ids, while its clock moves as the reader says. */
export const play = (input: Input): Trace =>
  recordTrace((now) => {
    const ids = createIds({ machine: input.machine, now });
    return { next: () => ids.next(), toText };
  }, input);
