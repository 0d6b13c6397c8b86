import type { Design } from '../model/design.ts';
import { play } from '../model/play.ts';
import type { Stage } from './stage.ts';
import { ms, titleOf } from './labels.ts';

export const recordedLoads = [1, 10, 100, 1_000, 10_000] as const;

const records = new Map<string, string[]>();

/** What a step does at each of the recorded loads: how long 99 % take, or what gave way before. Each is run once. */
export function record({ design, gives }: Stage): string[] {
  const key = JSON.stringify(design);
  const cells =
    records.get(key) ??
    recordedLoads.map((load) =>
      gives && load > gives.load ? titleOf(design, gives.part) : ms(measure(design, load)),
    );
  records.set(key, cells);
  return cells;
}

const measure = (design: Design, load: number): number =>
  play({ design, load, requests: 10_000 }).latencyMs.p99;
