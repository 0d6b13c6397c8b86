/** What pages and figures use to validate and measure a design. */
import type { Draft } from '../model/change.ts';
import { checkDesign, InvalidDesignError } from '../model/check-design.ts';
import type { Design } from '../model/design.ts';
import { measureRun, type Measurement, type RunConfig } from './measure.ts';
import { displayName } from '../model/format.ts';

export { InvalidDesignError, measureRun, type Measurement, type RunConfig };

/** Validates a draft and gives every component a title. Throws a `CourseError`. */
export function resolveDesign(draft: Draft): Design {
  const design = checkDesign(draft, 'This design');
  const parts = Object.entries(design.parts).map(([id, part]) => [
    id,
    { ...part, title: displayName(design, id) },
  ]);
  return { ...design, parts: Object.fromEntries(parts) as Design['parts'] };
}

/** The measurement embedded in a page's HTML. It omits the time series unless the figure will plot it. */
export function measureForPage(run: RunConfig): Measurement {
  const measured = measureRun(run);
  return run.design.faults.length > 0 ? measured : { ...measured, moments: [] };
}

/** The p99 latency in ms, by step and then by load; `undefined` above the load at which the step saturates. */
export type LatencyTable = (number | undefined)[][];

/** What a lab figure shows before its script has loaded, or without it. */
export interface LabRuns {
  first: Measurement;
  latencies: LatencyTable;
  /** By step: whether the diagram gives its bottleneck away, as the component with the highest utilisation. */
  evident: boolean[];
}
