/** How long a cold build takes; with `--against`, also in another installed checkout, in alternating runs. */
import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { newCourse } from '../src/cli/new-course.ts';
import { root } from '../src/loaders/root.ts';
import type { BenchOptions } from './options.ts';
import type { Row } from './table.ts';

const outDir = '.cache/bench-build';
const smallCourse = join(root, '.cache/bench-course');

/** Build outputs and caches that a fresh clone does not have. */
const caches = [
  outDir,
  '.cache/vite',
  '.cache/engine',
  '.astro',
  'node_modules/.astro',
  'node_modules/.vite',
];

export default async function benchBuild(runs = 3, { against, isSmallest }: BenchOptions): Promise<Row[]> {
  const own = isSmallest ? await createSmallCourse() : root;
  const folders = against === undefined ? [own] : [own, resolve(against)];
  const rounds = Array.from({ length: runs }, () => folders.map(timeColdBuild));
  const times = folders.map((_, index) => rounds.map((round) => round[index] ?? NaN).sort((a, b) => a - b));
  const medians = times.map((sorted) => ((sorted[(runs - 1) >> 1] ?? NaN) + (sorted[runs >> 1] ?? NaN)) / 2);
  return folders.map((checkout, index) => ({
    checkout,
    'runs, s': times[index]?.map((seconds) => seconds.toFixed(1)).join(' ') ?? '',
    'median, s': Number(medians[index]?.toFixed(1)),
    'ratio to this checkout': Number(((medians[index] ?? NaN) / (medians[0] ?? NaN)).toFixed(2)),
  }));
}

async function createSmallCourse(): Promise<string> {
  rmSync(smallCourse, { recursive: true, force: true });
  await newCourse(smallCourse);
  return smallCourse;
}

/** In seconds. */
function timeColdBuild(folder: string): number {
  for (const cache of caches) rmSync(join(folder, cache), { recursive: true, force: true });
  const command = join(folder === smallCourse ? root : folder, 'bin/lockstep.mjs');
  const start = performance.now();
  execFileSync(process.execPath, [command, 'build', '--course', folder, '--outDir', outDir], {
    cwd: folder,
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  return (performance.now() - start) / 1_000;
}
