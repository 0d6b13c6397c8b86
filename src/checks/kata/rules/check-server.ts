import { classicScript } from '../../../loaders/bundles/classic-script.ts';
import type { LoadedKata } from '../../../loaders/katas/katas.ts';
import type { Runtime } from '../../../grading/core/runtime.ts';
import { playScene } from '../../../grading/core/scene.ts';
import type { SceneRequestResult } from '../server-scene.ts';

/**
 * Checks a kata's server, as bundled by `bundleServer`. With the solution, it must respond to every request
 * in `requests.http`, in order, without a 5xx status.
 */
export async function checkServer(
  { solution, requests }: LoadedKata,
  bundled: string,
  runtime: Runtime,
): Promise<string[]> {
  const played = await playScene<SceneRequestResult[]>(await sceneOf(bundled), solution, requests, runtime);
  if ('failure' in played) return [`\`serve.ts\`, with the solution: ${played.failure.message}`];
  return played.trace.flatMap(({ title, status = 0, problem }) => {
    if (problem !== undefined) return [`\`requests.http\`: \`${title}\` ${problem}.`];
    if (status < 500) return [];
    return [
      `\`requests.http\`: the solution responds to \`${title}\` with ${String(status)}, a server error.`,
    ];
  });
}

/** Builds a scene that takes the requests as its input. */
async function sceneOf(server: string): Promise<string> {
  const sender = await classicScript('src/checks/kata/server-scene.ts', { format: 'cjs', minify: false });
  return `
const part = (load) => { const module = { exports: {} }; load(module, module.exports); return module.exports; };
const { serve } = part((module, exports) => {${server}
});
const { sendRequests } = part((module, exports) => {${sender}
});
const baseUrl = 'http://localhost:3000';
exports.play = (requests) => sendRequests(serve(baseUrl), requests, baseUrl);`;
}
