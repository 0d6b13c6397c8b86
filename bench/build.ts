/** How long a cold build takes; with `--against`, also in another installed checkout, in alternating runs. */
import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { root } from '../src/loaders/root.ts';
import type { Row } from './table.ts';

const outDir = '.cache/bench-build';

/** Build outputs and caches that a fresh clone does not have. */
const caches = [
  outDir,
  '.cache/vite',
  '.cache/engine',
  '.astro',
  'node_modules/.astro',
  'node_modules/.vite',
];

export default function benchBuild(runs = 3, against?: string): Promise<Row[]> {
  const folders = against === undefined ? [root] : [root, resolve(against)];
  const rounds = Array.from({ length: runs }, () => folders.map(timeColdBuild));
  const times = folders.map((_, index) => rounds.map((round) => round[index] ?? NaN).sort((a, b) => a - b));
  const medians = times.map((sorted) => ((sorted[(runs - 1) >> 1] ?? NaN) + (sorted[runs >> 1] ?? NaN)) / 2);
  return Promise.resolve(
    folders.map((checkout, index) => ({
      checkout,
      'runs, s': times[index]?.map((seconds) => seconds.toFixed(1)).join(' ') ?? '',
      'median, s': Number(medians[index]?.toFixed(1)),
      'ratio to this checkout': Number(((medians[index] ?? NaN) / (medians[0] ?? NaN)).toFixed(2)),
    })),
  );
}

/** In seconds. */
function timeColdBuild(folder: string): number {
  for (const cache of caches) rmSync(join(folder, cache), { recursive: true, force: true });
  const start = performance.now();
  execFileSync(process.execPath, ['bin/lockstep.mjs', 'build', '--outDir', outDir], {
    cwd: folder,
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  return (performance.now() - start) / 1_000;
}
