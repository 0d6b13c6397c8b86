import { bundleKataCode } from './kata-bundle.ts';
import type { LoadedKata } from '../katas/katas.ts';

/**
 * Bundles a kata's `scene.ts` (see `src/figures/live/README.md`). Imports from `solution/` resolve to the learner's
 * files. Throws a `CourseError`.
 */
export async function bundleScene(kata: LoadedKata): Promise<string> {
  const [code = ''] = await bundleKataCode(kata, {
    kind: 'scene',
    folder: '',
    entries: ['scene.ts'],
    builtins: ['lockstep/kit'],
    learnerPath: (path) => /^solution\/(.+)$/.exec(path)?.[1],
  });
  return code;
}
