import { readFile } from 'node:fs/promises';
import { zipSync, type Zippable } from 'fflate';
import { publicKata } from '../../domain/kata/assignment.ts';
import { once } from '../../domain/once.ts';
import { packagesIn } from '../../loaders/bundles/bundle-script.ts';
import { bundleEngine } from '../../loaders/bundles/engine-bundle.ts';
import { bundleHandlerEngine } from '../../loaders/bundles/lab-scene.ts';
import { licenceNotices } from '../../loaders/bundles/licence-notices.ts';
import { pythonLicence, writeCompressedPythonPack } from '../../loaders/bundles/python-pack.ts';
import { bundleCommand } from '../../loaders/bundles/runner-files.ts';
import { bundleSuites } from '../../loaders/bundles/suite-bundle.ts';
import type { LoadedChallenge } from '../../loaders/challenges/challenges.ts';
import type { LoadedKata } from '../../loaders/katas/katas.ts';
import { hasPython } from '../../loaders/katas/python-kata.ts';
import type { Weights } from '../../domain/scoring/scoring.ts';
import type { LoadedExercise } from '../exercise.ts';
import { withPython } from '../python-exercise.ts';
import { toExercises } from '../to-exercises.ts';
import { autograderFiles, type AutograderData, type KataData } from './autograder-data.ts';
import { packageScript } from '../../loaders/packages/package-bundle.ts';

/** Gradescope copies the scripts, so each finds the `source` folder from wherever it is. */
const preamble = `#!/usr/bin/env bash
set -euo pipefail
cd "$(dirname "$0")"
if [ -d source ]; then cd source; fi
`;

/** The version that Lockstep is tested on, whichever Node writes the zip. */
const downloadedNode = '24.21.0';

const setupScript = `${preamble}
# Provides node/bin/node: the image's own Node if it is 20.7 or newer, and otherwise a download.
rm -rf node
mkdir -p node/bin
if node -e 'const [a, b] = process.versions.node.split("."); process.exit(a * 1000 + +b < 20007 ? 1 : 0)' 2>/dev/null; then
  ln -s "$(node -p process.execPath)" node/bin/node
else
  command -v curl >/dev/null || { apt-get update && apt-get install -y curl ca-certificates; }
  version=v${downloadedNode}
  name="node-$version-linux-$(uname -m | sed 's/x86_64/x64/; s/aarch64/arm64/')"
  curl --fail --silent --show-error --location --retry 3 "https://nodejs.org/dist/$version/$name.tar.gz" |
    tar -xz -C node --strip-components=1 "$name/bin/node"
fi
node/bin/node --version
`;

const runScript = `${preamble}
mkdir -p ../results ../submission
rm -f ../results/results.json
exec node/bin/node ${autograderFiles.grader} ../submission ../results/results.json
`;

const bundleGrader = once(() => bundleCommand('src/classroom/autograder/main.ts'));

/** A Gradescope autograder for one kata or challenge. It needs Node and no packages. */
export async function gradescopeZip(
  loaded: LoadedKata | LoadedChallenge,
  {
    weights,
    revealPrivate = false,
  }: { weights?: Weights | undefined; revealPrivate?: boolean | undefined } = {},
): Promise<Uint8Array> {
  const isKata = 'kata' in loaded;
  const [{ kata: exercise, listPublicTests }] = toExercises(
    isKata ? { katas: [loaded] } : { katas: [], challenges: [loaded] },
    { weights },
  ) as [LoadedExercise];
  const hasCode = isKata || loaded.challenge.handlers !== undefined;
  const data: AutograderData = {
    exercise,
    publicTests: await listPublicTests?.(),
    revealPrivate,
    subject: isKata
      ? await kataData(loaded, listPublicTests !== undefined)
      : { challenge: loaded.challenge, scenarios: loaded.scenarios, simulator: await bundleHandlerEngine() },
  };
  const grader = await bundleGrader();
  const python = isKata && hasPython(loaded);
  const engine = await bundleEngine('node-script');
  const packages = packagesIn(grader).concat(hasCode ? packagesIn(engine) : []);
  if ('simulator' in data.subject) packages.push(...packagesIn(data.subject.simulator));
  else if (data.subject.packages) packages.push(...packagesIn(data.subject.packages));
  const ownNotices = python ? ['LICENSE', pythonLicence] : ['LICENSE'];
  return zipSync({
    'setup.sh': executable(setupScript),
    run_autograder: executable(runScript),
    [autograderFiles.grader]: Buffer.from(grader),
    [autograderFiles.data]: Buffer.from(JSON.stringify(data)),
    ...(hasCode && { [autograderFiles.engine]: Buffer.from(engine) }),
    ...(python && {
      [autograderFiles.python]: [await readFile(await writeCompressedPythonPack()), { level: 0 }],
    }),
    'licences.txt': Buffer.from(await licenceNotices(ownNotices, packages)),
  });
}

async function kataData(loaded: LoadedKata, hasPrivateTests: boolean): Promise<KataData> {
  const { kata, starter, solution, python } = await withPython(loaded);
  return {
    entry: kata.entry,
    limits: kata.limits,
    starter,
    solutionPaths: Object.keys(solution),
    python: python && { ...python, declared: { program: kata.program, python: kata.python } },
    packages: await packageScript(loaded),
    suites: await bundleSuites(loaded),
    ...(hasPrivateTests && { publicSuites: await bundleSuites({ ...loaded, kata: publicKata(kata) }) }),
  };
}

const unix = 3;

/** A zip keeps a file's Unix mode in the upper half of its attributes. */
const executable = (text: string): Zippable[string] => [
  Buffer.from(text),
  { os: unix, attrs: 0o100755 * 2 ** 16 },
];
