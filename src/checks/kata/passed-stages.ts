/**
 * Most of a full check goes into showing that impostors pass the stages before their own. That result holds until the
 * impostor, the stage's suite, the limits or the engine change, so it is cached. The stage that must catch an impostor
 * always runs.
 */
import { basename } from 'node:path';
import type { LoadedImpostor, LoadedKata } from '../../loaders/katas/katas.ts';
import type { StageSuite } from '../../grading/core/runtime.ts';
import type { CheckCache } from '../cache.ts';
import type { TrialsOf } from './trials.ts';

interface PassedStages {
  /** The stages that need not run again, by subject. */
  known: ReadonlyMap<string, readonly string[]>;
  /** Adds the stages that were passed in these trials and writes the cache. */
  save(trialsOf: TrialsOf): Promise<void>;
}

/** Looks up the stages that a kata's impostors have passed with these suites and the engine at this path. */
export function loadPassedStages(
  { kata, impostors }: LoadedKata,
  suites: readonly StageSuite[],
  engine: string,
  cache: CheckCache,
): PassedStages {
  const earlier = impostors.flatMap((impostor) =>
    earlierSuites(impostor, suites).map((suite) => ({
      subject: `impostors/${impostor.name}`,
      stage: suite.id,
      inputs: [basename(engine), kata.limits, suite, impostor.files],
    })),
  );
  const known = new Map<string, string[]>();
  for (const { subject, stage, inputs } of earlier) {
    if (cache.get(inputs) === true) known.set(subject, [...(known.get(subject) ?? []), stage]);
  }
  const save: PassedStages['save'] = async (trialsOf) => {
    for (const { subject, stage, inputs } of earlier) {
      const [trial] = await trialsOf(subject);
      if (trial?.report.stages.find(({ id }) => id === stage)?.state === 'passed') cache.set(inputs, true);
    }
    await cache.save();
  };
  return { known, save };
}

const earlierSuites = ({ stage }: LoadedImpostor, suites: readonly StageSuite[]): StageSuite[] =>
  suites.slice(
    0,
    suites.findIndex(({ id }) => id === stage),
  );
