import { recordTrace, type Input, type Trace } from './figure/trace.ts';
import { openLog } from './solution/event-log.ts';

/** Takes a new log with two partitions through all acts. */
export const play = (input: Input): Trace => recordTrace(openLog, input);
