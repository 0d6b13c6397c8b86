/** The entry point of the build's background thread: see `jobs.ts`. */
import { parentPort } from 'node:worker_threads';
import { allBundledPackages } from '../bundles/bundle-script.ts';
import { generateEditorTypes } from '../bundles/editor-types.ts';
import { bundleEngine } from '../bundles/engine-bundle.ts';
import { bundleLab } from '../bundles/lab-scene.ts';
import { bundleRunnerScripts } from '../bundles/runner-files.ts';
import { sealSuites, type SealedSuites } from '../bundles/seal.ts';
import { bundleSuites } from '../bundles/suite-bundle.ts';
import { readDesigns } from '../design-files.ts';
import { checkImpostorNames } from '../katas/impostor-names.ts';
import { loadKatas } from '../katas/katas.ts';
import { loadPublishedKatas } from '../katas/published-katas.ts';
import { hasPython } from '../katas/python-kata.ts';
import { writeCompressedPythonPack } from '../bundles/python-pack.ts';
import { simulateLabRuns } from '../lab-runs.ts';
import type { JobMessage, JobName, JobResults } from './jobs.ts';

/** In the order in which a build needs them. They run one at a time: a blocked thread would trip the grader's watchdog. */
const jobs: { [Name in JobName]: () => Promise<JobResults[Name]> } = {
  editorTypes: generateEditorTypes,
  workerEngine: () => bundleEngine('worker'),
  nodeEngine: () => bundleEngine('node'),
  labScene: bundleLab,
  runnerScripts: bundleRunnerScripts,
  async sealedSuites() {
    const sealed = new Map<string, SealedSuites>();
    for (const loaded of await loadKatas()) await checkImpostorNames(loaded);
    for (const published of await loadPublishedKatas())
      sealed.set(published.kata.slug, sealSuites(await bundleSuites(published)));
    return sealed;
  },
  pythonPack: async () => ((await loadKatas()).some(hasPython) ? writeCompressedPythonPack() : undefined),
  async labRuns() {
    return new Map([...(await readDesigns())].map(([slug, file]) => [slug, simulateLabRuns(file)]));
  },
  bundledPackages: async () => allBundledPackages(),
};

for (const name of Object.keys(jobs) as JobName[]) {
  const message: JobMessage = await jobs[name]().then(
    (result) => ({ name, result }),
    (error: Error) => ({ name, error, errorFields: { ...error } }),
  );
  parentPort?.postMessage(message);
}
