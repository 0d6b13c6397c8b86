/**
 * Most of a proof shows that impostors pass the stages before their own. That stays true until the impostor, the stage’s
 * suite, the limits or the engine change, so it is shown once. The stage that must catch an impostor runs each time.
 */
import { basename } from 'node:path';
import type { LoadedImpostor, LoadedKata } from '../../loaders/katas/katas.ts';
import type { StageSuite } from '../../grading/core/runtime.ts';
import type { Memory } from '../cache.ts';
import type { TrialsOf } from './trials.ts';

/** What earlier proofs have shown of a kata’s impostors. */
export interface PassedStages {
  /** By subject, the stages that need not run again. */
  known: ReadonlyMap<string, readonly string[]>;
  /** The seconds of processor time that they took: the budget is for the whole proof. */
  savedS: number;
  /** Adds what has been passed now, in trials that took `spentS` seconds of processor time in all. */
  keep(trialsOf: TrialsOf, spentS: number): Promise<void>;
}

/** Looks up in `memory` what the impostors of a kata have passed, with these suites and the engine at this path. */
export function recallPassedStages(
  { kata, impostors }: LoadedKata,
  suites: readonly StageSuite[],
  engine: string,
  memory: Memory,
): PassedStages {
  const earlier = impostors.flatMap((impostor) =>
    before(impostor, suites).map((suite) => ({
      subject: `impostors/${impostor.name}`,
      stage: suite.id,
      about: [basename(engine), kata.limits, suite, impostor.files],
    })),
  );
  const known = new Map<string, string[]>();
  let savedS = 0;
  for (const { subject, stage, about } of earlier) {
    const seconds = memory.find(about);
    if (typeof seconds !== 'number') continue;
    known.set(subject, [...(known.get(subject) ?? []), stage]);
    savedS += seconds;
  }
  const keep: PassedStages['keep'] = async (trialsOf, spentS) => {
    const subjects = ['starter', 'solution', ...impostors.map(({ name }) => `impostors/${name}`)];
    const all = (await Promise.all(subjects.map((subject) => trialsOf(subject)))).flat();
    const allMs = all.reduce((sum, { report }) => sum + (report.durationMs ?? 0), 0);
    for (const { subject, stage, about } of earlier) {
      const [trial] = await trialsOf(subject);
      const ran = trial?.report.stages.find(({ id }) => id === stage);
      if (ran?.state === 'passed') memory.keep(about, (spentS * (ran.durationMs ?? 0)) / allMs);
    }
    await memory.save();
  };
  return { known, savedS, keep };
}

const before = ({ stage }: LoadedImpostor, suites: readonly StageSuite[]): StageSuite[] =>
  suites.slice(
    0,
    suites.findIndex(({ id }) => id === stage),
  );
