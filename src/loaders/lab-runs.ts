/** The simulations whose results are part of a page's HTML. */
import { draftAt } from '../lab/model/change.ts';
import type { DesignFile } from '../lab/model/design.ts';
import { resolveDesign, measureRun, measureForPage, type Measurement } from '../lab/engine/figure-api.ts';
import { backgroundResult } from './background/jobs.ts';

/** The loads in the table that replaces a lab figure for readers without JavaScript. */
export const tableLoads = [1, 10, 100, 1_000, 10_000] as const;

/** The p99 latency in ms, by step and then by `tableLoads`; `undefined` above the load at which the step saturates. */
export type LatencyTable = (number | undefined)[][];

/** What a lab figure shows before its script has loaded, or without it. */
export interface LabRuns {
  first: Measurement;
  latencies: LatencyTable;
}

/** The runs of a figure that opens on `step` at `load`. A build simulates those of the default opening in the background. */
export async function labRuns(slug: string, file: DesignFile, step: number, load: number): Promise<LabRuns> {
  const runs = (await backgroundResult('labRuns'))?.get(slug) ?? simulateLabRuns(file);
  return step === 0 && load === 1 ? runs : { ...runs, first: firstRun(file, step, load) };
}

/** Simulates, on this thread, the runs of a figure that opens on its first step at load 1. */
export const simulateLabRuns = (file: DesignFile): LabRuns => ({
  first: firstRun(file, 0, 1),
  latencies: latencyTable(file),
});

const firstRun = (file: DesignFile, step: number, load: number): Measurement =>
  measureForPage({ design: resolveDesign(draftAt(file, step)), load });

/** By the JSON of the run, so that the dev server simulates only the steps that have changed. */
const p99ByRun = new Map<string, number>();

const latencyTable = (file: DesignFile): LatencyTable =>
  file.steps.map(({ gives }, step) => {
    const design = resolveDesign(draftAt(file, step));
    return tableLoads.map((load) => {
      if (gives && load > gives.load) return undefined;
      const run = { design, load, requests: 10_000 };
      const key = JSON.stringify(run);
      const p99 = p99ByRun.get(key) ?? measureRun(run).latencyMs.p99;
      p99ByRun.set(key, p99);
      return p99;
    });
  });
