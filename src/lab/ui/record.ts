import type { Design } from '../model/design.ts';
import { play } from '../model/play.ts';
import type { Stage } from './stage.ts';
import { formatMs, titleOf } from './results/labels.ts';

export const recordedLoads = [1, 10, 100, 1_000, 10_000] as const;

const cache = new Map<string, string[]>();

/** For each of `staticLoads`, a step's p99 latency or, above its limit, its bottleneck. Memoised per design. */
export function record({ design, gives }: Stage): string[] {
  const key = JSON.stringify(design);
  const cells =
    cache.get(key) ??
    recordedLoads.map((load) =>
      gives && load > gives.load ? titleOf(design, gives.part) : formatMs(p99At(design, load)),
    );
  cache.set(key, cells);
  return cells;
}

const p99At = (design: Design, load: number): number =>
  play({ design, load, requests: 10_000 }).latencyMs.p99;
