import { bundleFor } from './kata-bundle.ts';
import type { LoadedKata } from '../katas/katas.ts';

/**
 * Bundles a kata's `serve.ts`, which exports `serve(baseUrl)`: a server made of the learner's files, in a world of
 * its own. Where it imports a file of `solution/`, it gets the learner's file of that name. Throws a `CourseError`.
 */
export async function bundleServer(kata: LoadedKata): Promise<string> {
  const [code = ''] = await bundleFor(kata, {
    what: 'server',
    folder: '',
    entries: ['serve.ts'],
    builtins: ['lockstep/kit'],
    learners: (path) => /^solution\/(.+)$/.exec(path)?.[1],
  });
  return code;
}
