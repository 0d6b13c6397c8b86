/**
 * The Worker for `lab.ts`: simulates a run with the built-in components and posts the number of requests
 * measured.
 */
import type { RunConfig } from '../src/lab/engine/figure-api.ts';
import { simulate } from '../src/lab/engine/simulate.ts';

addEventListener('message', ({ data: { design, ...options } }: MessageEvent<Omit<RunConfig, 'own'>>) => {
  postMessage(simulate(design, options).sent);
});
