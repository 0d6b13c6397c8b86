/** What of a kata a plan of runs depends on: ids in their order. */
export interface KataOutline {
  stages: readonly string[];
  /** Paths of the sample tests. */
  samples: readonly string[];
  impostors: readonly { name: string; stage: string; test: string }[];
  /** By subject, stages that an impostor is known to pass. */
  passed?: ReadonlyMap<string, readonly string[]>;
}

/** One trip through the engine: which files, judged by which suites, in which order of tests. */
export interface PlannedRun {
  /** The files' folder in the kata: `starter`, `solution` or `impostors/<name>`. */
  subject: string;
  suites: 'hidden' | 'samples';
  stages: readonly string[];
  /** The id of the one test to run; absent, all run. */
  only?: string;
  /** Absent: tests run as written. */
  shuffleSeed?: number;
}

/** Another order of tests than the one in which they are written. */
const shuffleSeed = 1;

/**
 * All runs that prove a kata. The starter takes each stage alone, so that no stage fails for the sake of
 * another; starter and solution then run in another order, which shows whether a verdict hangs on order
 * or chance. An impostor runs once, up to the stage that must catch it: what fails after that proves nothing.
 * In a `quick` proof it meets only the test that it names.
 */
export function planRuns({ stages, samples, impostors, passed }: KataOutline, quick = false): PlannedRun[] {
  const hidden = (subject: string, upTo: readonly string[]): PlannedRun => ({
    subject,
    suites: 'hidden',
    stages: upTo.filter((stage) => !passed?.get(subject)?.includes(stage)),
  });
  return [
    ...stages.map((stage) => hidden('starter', [stage])),
    { ...hidden('starter', stages), shuffleSeed },
    hidden('solution', stages),
    { ...hidden('solution', stages), shuffleSeed },
    ...['starter', 'solution'].map((subject) => ({ subject, suites: 'samples' as const, stages: samples })),
    ...impostors.map(({ name, stage, test }) =>
      quick
        ? { ...hidden(`impostors/${name}`, [stage]), only: `${stage} › ${test}` }
        : hidden(`impostors/${name}`, stages.slice(0, stages.indexOf(stage) + 1)),
    ),
  ];
}
