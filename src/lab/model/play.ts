/** What pages and figures use to validate and measure a design. */
import type { Draft } from './change.ts';
import { checkDesign } from './check-design.ts';
import type { Design } from './design.ts';
import { play, type Measured, type RunConfig } from './play-run.ts';
import { displayName } from './format.ts';

export { play, type Measured, type RunConfig };

/** Validates a draft and gives every component a title. Throws a `CourseError`. */
export function designOf(draft: Draft): Design {
  const design = checkDesign(draft, 'This design');
  const parts = Object.entries(design.parts).map(([id, part]) => [
    id,
    { ...part, title: displayName(design, id) },
  ]);
  return { ...design, parts: Object.fromEntries(parts) as Design['parts'] };
}

/** The measurement embedded in a page's HTML. It omits the time series unless the figure will plot it. */
export function playFirst(run: RunConfig): Measured {
  const measured = play(run);
  return run.design.faults.length > 0 ? measured : { ...measured, moments: [] };
}
