/** Finds out whether a package can run in the sandbox. */
import { courseRoot } from '../root.ts';
import { bundlePackages } from './package-bundle.ts';

/** Why a kata cannot declare `specifier`, as resolved from the folder `from`; `undefined` if it can. */
export async function packageProblem(specifier: string, from = courseRoot): Promise<string | undefined> {
  const bundled = await bundlePackages([specifier], from);
  return 'problem' in bundled ? bundled.problem : undefined;
}
