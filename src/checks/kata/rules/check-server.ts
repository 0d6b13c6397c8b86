import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import type { LoadedKata } from '../../../loaders/katas/katas.ts';
import type { Runtime } from '../../../grading/core/runtime.ts';
import { playScene } from '../../../grading/core/scene.ts';
import type { RequestResult } from '../server-scene.ts';

/**
 * What is wrong with a kata's server (`bundled` by `build/server-bundle.ts`): with the solution in it, it must
 * answer all that `requests.http` prepares, in that order, and never with a failure of its own.
 */
export async function checkServer(
  { solution, requests }: LoadedKata,
  bundled: string,
  runtime: Runtime,
): Promise<string[]> {
  const played = await playScene<RequestResult[]>(await sceneOf(bundled), solution, requests, runtime);
  if ('failure' in played) return [`\`serve.ts\`, with the solution: ${played.failure.message}`];
  return played.trace.flatMap(({ title, status = 0, problem }) => {
    if (problem !== undefined) return [`\`requests.http\`: \`${title}\` ${problem}.`];
    if (status < 500) return [];
    return [
      `\`requests.http\`: the solution answers \`${title}\` with ${String(status)}, a failure of its own.`,
    ];
  });
}

/** A scene whose input is the requests. */
async function sceneOf(server: string): Promise<string> {
  const { outputFiles } = await build({
    entryPoints: [fileURLToPath(new URL('../server-scene.ts', import.meta.url))],
    bundle: true,
    write: false,
    format: 'cjs',
    logLevel: 'silent',
  });
  return `
const part = (load) => { const module = { exports: {} }; load(module, module.exports); return module.exports; };
const { serve } = part((module, exports) => {${server}
});
const { tryRequests } = part((module, exports) => {${outputFiles[0]?.text ?? ''}
});
const baseUrl = 'http://localhost:3000';
exports.play = (requests) => tryRequests(serve(baseUrl), requests, baseUrl);`;
}
