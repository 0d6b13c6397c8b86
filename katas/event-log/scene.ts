import { recordTrace, type Input, type Trace } from './figure/trace.ts';
import { openLog } from './solution/event-log.ts';

/** Runs the actions on a new log with two partitions. */
export const play = (input: Input): Trace => recordTrace(openLog, input);
