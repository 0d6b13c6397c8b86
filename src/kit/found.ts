/** In a story: which of the random cases or schedules failed first, counted from 1. */
export const runLabel = (run: number, runs: number): string => `run ${run} of ${runs}`;

/** The share of all runs after which the first failed, from the line of a story that says so. */
export const shareOfRuns = (story: readonly string[]): number | undefined => {
  const [, run, runs] = /^\(The s.*\brun (\d+) of (\d+)\b/.exec(story[0] ?? '') ?? [];
  return run === undefined ? undefined : Number(run) / Number(runs);
};
