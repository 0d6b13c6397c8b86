/** Former names of the exports of `lockstep/kit`. They were released, so they keep working. */
import type { Counterexample } from './sim/search/chaos.ts';
import type { RunCheck } from './sim/run.ts';
import { formatTrace, formattedEventIndices } from './sim/format-trace.ts';
import type { TimelineMark, TimelineRow } from './sim/timeline.ts';

// Courses also import these three by path, so each is declared in its original file.
export type { Plain } from './sim/plain.ts';
export { tellSchedule } from './sim/schedule.ts';
export { sendingOf } from './sim/trace.ts';

/** @deprecated Use `formatTrace`. */
export const tellTrace = formatTrace;
/** @deprecated Use `formattedEventIndices`. */
export const toldPlaces = formattedEventIndices;
/** @deprecated Use `Counterexample`. */
export type Found = Counterexample;
/** @deprecated Use `RunCheck`. */
export type Check = RunCheck;
/** @deprecated Use `TimelineMark`. */
export type Mark = TimelineMark;
/** @deprecated Use `TimelineRow`. */
export type Row = TimelineRow;
