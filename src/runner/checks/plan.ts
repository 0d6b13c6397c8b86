import type { TestKind, Impostor } from '../../shared/domain/kata/kata.ts';

type ImpostorOutline = Pick<Impostor, 'stage' | 'test' | 'stageSolution'> & { name: string; kind?: TestKind };

/** The parts of a kata that determine its runs. Stages are IDs, in order. */
export interface KataOutline {
  stages: readonly string[];
  /** Paths of the sample tests. */
  samples: readonly string[];
  hasCoreSolution?: boolean;
  impostors: readonly ImpostorOutline[];
  alternatives?: readonly { name: string }[];
  stageSolutions?: readonly { stage: string }[];
}

/**
 * How much a check does. `smoke` only runs the solution, and the starter on the core tests, which decide whether it
 * fails. `quick` does everything, but runs each impostor only against the test that it names.
 */
export type Depth = 'smoke' | 'quick' | 'full';

/** One run of the engine: which files, against which suites, in which test order. */
export interface PlannedRun {
  /** The files: `starter`, `solution`, `core-solution`, or one of `variantsOf`. */
  subject: string;
  suites: 'hidden' | 'samples';
  stages: readonly string[];
  /** The ID of the only test to run. By default all tests run. */
  only?: string;
  /** Leaves out the edge tests. */
  coreOnly?: boolean;
  /** The impostor's test must be the failure that a learner sees first. */
  checksLead?: boolean;
  /** The samples of later stages wait. By default all run. */
  lastStage?: number;
  /** By default tests run in source order. */
  shuffleSeed?: number;
}

const shuffleSeed = 1;

const hidden = (subject: string, stages: readonly string[]): PlannedRun => ({
  subject,
  suites: 'hidden',
  stages,
});

/**
 * Plans the runs that check a kata. The starter runs each stage alone, so that one stage cannot fail because
 * of another. The starter and the solution also run shuffled, to reveal verdicts that depend on order or
 * randomness.
 */
export function planRuns(outline: KataOutline, depth: Depth): PlannedRun[] {
  const { stages, samples, hasCoreSolution, impostors, alternatives = [], stageSolutions = [] } = outline;
  const solutionRun = hidden('solution', stages);
  const starterRuns = stages.map((stage) => hidden('starter', [stage]));
  if (depth === 'smoke') return [solutionRun, ...starterRuns.map((run) => ({ ...run, coreOnly: true }))];
  const otherSolutions = alternatives.map(({ name }) => `alternatives/${name}`);
  const partialSolutions = stageSolutions.map(({ stage }) => `stage-solutions/${stage}`);
  const onSamples = (subject: string): PlannedRun => ({ subject, suites: 'samples', stages: samples });
  const sampleRuns = [
    ...['starter', 'solution', ...otherSolutions].map(onSamples),
    ...partialSolutions.map((subject, index) => ({ ...onSamples(subject), lastStage: index + 1 })),
  ];
  return [
    solutionRun,
    ...starterRuns,
    ...['starter', 'solution'].map((subject) => ({ ...hidden(subject, stages), shuffleSeed })),
    ...(samples.length > 0 ? sampleRuns : []),
    ...(hasCoreSolution ? [hidden('core-solution', stages)] : []),
    ...otherSolutions.map((subject) => hidden(subject, stages)),
    // Each also runs the next stage, which it must fail.
    ...partialSolutions.map((subject, index) => ({
      ...hidden(subject, stages.slice(0, index + 2)),
      coreOnly: true,
    })),
    ...impostors.flatMap((impostor) => planImpostor(impostor, stages, depth)),
  ];
}

/**
 * The runs of an impostor, up to the stage that must catch it. One that breaks only an edge rule also runs the core
 * tests of the later stages, because a learner who skips that rule must be able to solve the kata. One that changes a
 * stage solution runs all core tests of its stage, even in a quick check, to show which failure leads.
 */
function planImpostor(impostor: ImpostorOutline, stages: readonly string[], depth: Depth): PlannedRun[] {
  const { name, stage, test, kind, stageSolution } = impostor;
  const subject = `impostors/${name}`;
  const next = stages.indexOf(stage) + 1;
  const untilCaught = hidden(subject, depth === 'quick' ? [stage] : stages.slice(0, next));
  if (stageSolution !== undefined) return [{ ...untilCaught, coreOnly: true, checksLead: true }];
  if (depth === 'quick') return [{ ...untilCaught, only: `${stage} › ${test}` }];
  if (kind !== 'edge' || next === stages.length) return [untilCaught];
  return [untilCaught, { ...hidden(subject, stages.slice(next)), coreOnly: true }];
}
