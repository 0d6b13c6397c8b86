/** The Worker of `lab.ts`: plays what it is sent, and says how long that took. */
import { memory } from '../katas/lru-cache/lab.ts';
import type { Design } from '../src/lab/design.ts';
import { simulate } from '../src/lab/simulate.ts';

export interface Way {
  requests: number;
  load?: number;
  ownCache?: boolean;
}

addEventListener('message', ({ data: { design, way } }: MessageEvent<{ design: Design; way: Way }>) => {
  const start = performance.now();
  const { sent } = simulate(design, { ...way, own: way.ownCache ? { cache: { memory } } : {} });
  postMessage({ sent, ms: performance.now() - start });
});
