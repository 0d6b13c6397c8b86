/** Says, in a story's header, which random case or schedule failed first. `run` counts from 1. */
export const runLabel = (run: number, runs: number): string => `run ${run} of ${runs}`;

/** The fraction of the runs that it took to find a failure, parsed from the story's header. */
export const failedRunFraction = (story: readonly string[]): number | undefined => {
  const [, run, runs] = /^\(The s.*\brun (\d+) of (\d+)\b/.exec(story[0] ?? '') ?? [];
  return run === undefined ? undefined : Number(run) / Number(runs);
};
