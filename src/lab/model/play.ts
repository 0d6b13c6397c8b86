import type { Sketch } from './change.ts';
import { checkDesign } from './check.ts';
import type { Design } from './design.ts';
import { play, type Measured, type Run } from './play-run.ts';
import { nameOf } from './words.ts';

export { play, type Measured, type Run };

/** The design of a sketch, in which every part has its name. Throws a `CourseError` if it cannot be. */
export function designOf(sketch: Sketch): Design {
  const design = checkDesign(sketch, 'This design');
  const parts = Object.entries(design.parts).map(([id, part]) => [
    id,
    { ...part, title: nameOf(design, id) },
  ]);
  return { ...design, parts: Object.fromEntries(parts) as Design['parts'] };
}

/** A run for a page's HTML: the course of the run stays out unless it is shown. */
export function playFirst(run: Run): Measured {
  const measured = play(run);
  return run.design.faults.length > 0 ? measured : { ...measured, moments: [] };
}
