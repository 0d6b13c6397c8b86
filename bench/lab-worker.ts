/** The Worker of `lab.ts`: plays a run with our parts, and says how many requests it measured. */
import type { Run } from '../src/lab/model/play.ts';
import { simulate } from '../src/lab/engine/simulate.ts';

addEventListener('message', ({ data: { design, ...options } }: MessageEvent<Omit<Run, 'own'>>) => {
  postMessage(simulate(design, options).sent);
});
