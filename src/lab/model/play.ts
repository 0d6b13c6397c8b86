import type { Sketch } from './change.ts';
import { checkDesign } from './check.ts';
import type { Design } from './design.ts';
import { play, type Measured, type Run } from './play-run.ts';
import { nameOf } from './words.ts';

export { play, type Measured, type Run };

/** Validates a draft and gives every component a title. Throws a `CourseError`. */
export function designOf(sketch: Sketch): Design {
  const design = checkDesign(sketch, 'This design');
  const parts = Object.entries(design.parts).map(([id, part]) => [
    id,
    { ...part, title: nameOf(design, id) },
  ]);
  return { ...design, parts: Object.fromEntries(parts) as Design['parts'] };
}

/** The measurement embedded in a page's HTML. It omits the time series unless the figure will plot it. */
export function playFirst(run: Run): Measured {
  const measured = play(run);
  return run.design.faults.length > 0 ? measured : { ...measured, moments: [] };
}
