import type { Played } from '../../grading/core/scene.ts';
import type { Measured, Run } from '../model/play.ts';

/**
 * Plays a run with the learner's code. The sandbox stops a loop and a run that is only long alike, so then each kata gets a
 * short run by itself: only one that is stopped there too is called a fault of the design.
 */
export async function playAndBlame(
  run: Run,
  play: (run: Run) => Promise<Played<Measured>>,
): Promise<Played<Measured>> {
  const played = await play(run);
  if ('trace' in played || played.failure.kind === 'error') return played;
  const told = (message: string): Played<Measured> => ({ failure: { ...played.failure, message } });
  for (const kata of run.own ?? []) {
    const alone = await play({ design: { ...run.design, faults: [] }, load: 1, own: [kata] });
    if ('failure' in alone) {
      return told(`No request gets through “${kata.title ?? kata.slug}”. ${alone.failure.message}`);
    }
  }
  return told(
    'This run was stopped: it takes too long with your code, which does get through a quiet one at ×1. Lower the load, or use our parts.',
  );
}
