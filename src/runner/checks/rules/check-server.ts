import { classicScript } from '../../loaders/bundles/classic-script.ts';
import { visitPages } from '../../loaders/bundles/page-scripts.ts';
import { bundlePageServer, bundleRun } from '../../loaders/bundles/run-bundle.ts';
import type { LoadedKata } from '../../loaders/katas/katas.ts';
import type { Runtime } from '../../../grading/core/runtime.ts';
import { playScene } from '../../../grading/core/scene.ts';
import type { CheckRecorder } from '../../../shared/checks/check-results.ts';
import { hashSource } from '../../../shared/node/hash.ts';

/** Starts a kata's `run.ts` and its server with the solution. */
export async function checkProgram(
  kata: LoadedKata,
  runtime: Runtime,
  recorder: CheckRecorder,
): Promise<void> {
  if (!kata.runnable && !kata.requests) return;
  const bundles = await recorder.attempt('the program can be bundled', () =>
    Promise.all([bundlePageServer(kata), kata.runnable ? bundleRun(kata) : undefined]),
  );
  const [server, run] = bundles ?? [];
  if (server?.requests)
    recorder.record(
      'the server responds to the prepared requests',
      await checkServer(kata, server.code, runtime),
    );
  if (server?.scripts)
    recorder.record('the program serves its pages', await checkPages(kata, server.code, server.scripts));
  if (run?.cluster) {
    const played = await playScene(run.code + clusterScene, kata.solution, run.cluster.nodes, runtime);
    const problems = 'failure' in played ? [`\`run.ts\`, with the solution: ${played.failure.message}`] : [];
    recorder.record('the program’s cluster starts', problems);
  }
}

/** Follows the bundle of a cluster's `run.ts`. It simulates the nodes for a moment, and asks for their status. */
const clusterScene = `
module.exports = (({ create, status }) => ({ play(nodes) {
  const world = require('lockstep/kit').startWorld({ create }, { seed: 1, nodes, until: 0 });
  world.advance(500);
  const { failure } = world.run();
  if (failure) throw new Error(failure.message);
  return nodes.map((id) => status(world.node(id), id));
} }))(module.exports);`;

async function checkPages(kata: LoadedKata, code: string, scripts: readonly string[]): Promise<string[]> {
  // A second visit shows the scripts that contain a counter.
  const visited = await visitPages(kata, code, kata.solution, 2);
  const { response, failure } = visited.first ?? {};
  if (!response || failure || response.status >= 500)
    return [`\`run.ts\`, with the solution: \`GET /\` fails with ${failure?.message ?? response?.status}`];
  const refused = visited.scripts.filter((script) => !scripts.includes(hashSource(script)));
  return refused.map(
    (script) =>
      `\`run.ts\`: the page would not run \`${script.trim().slice(0, 40)}\`, whose text changes: keep data out of scripts.`,
  );
}

/**
 * Checks a kata's bundled server. With the solution, it must respond to every request
 * in `requests.http`, in order, without a 5xx status.
 */
export async function checkServer(
  { solution, requests }: LoadedKata,
  bundled: string,
  runtime: Runtime,
): Promise<string[]> {
  const played = await playScene<string[]>(await sceneOf(bundled), solution, requests, runtime);
  if ('failure' in played) return [`\`serve.ts\`, with the solution: ${played.failure.message}`];
  return played.trace.map((problem) => `\`requests.http\`: ${problem}.`);
}

/** Builds a scene that takes the requests as its input. */
async function sceneOf(server: string): Promise<string> {
  const sender = await classicScript('src/runner/checks/server-scene.ts', { format: 'cjs', minify: false });
  return `
const part = (load) => { const module = { exports: {} }; load(module, module.exports); return module.exports; };
const { serve } = part((module, exports) => {${server}
});
const { sendRequests } = part((module, exports) => {${sender}
});
const baseUrl = 'http://localhost:3000';
exports.play = (requests) => sendRequests(serve(baseUrl), requests, baseUrl);`;
}
