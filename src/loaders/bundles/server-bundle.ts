import { bundleKataCode } from './kata-bundle.ts';
import type { LoadedKata } from '../katas/katas.ts';

/**
 * Bundles a kata's `serve.ts`, whose `serve(baseUrl)` creates a server from the learner's files in its own simulated
 * environment. Imports from `solution/` resolve to the learner's files. Throws a `CourseError`.
 */
export async function bundleServer(kata: LoadedKata): Promise<string> {
  const [code = ''] = await bundleKataCode(kata, {
    kind: 'server',
    folder: '',
    entries: ['serve.ts'],
    builtins: ['lockstep/kit'],
    learnerPath: (path) => /^solution\/(.+)$/.exec(path)?.[1],
  });
  return code;
}
