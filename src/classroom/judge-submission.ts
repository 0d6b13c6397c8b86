import { createHash } from 'node:crypto';
import type { LoadedKata } from '../loaders/katas/katas.ts';
import { bundleSuites } from '../loaders/bundles/suite-bundle.ts';
import { isTestFile } from '../domain/files.ts';
import type { Files } from '../domain/files.ts';
import type { Report } from '../domain/report.ts';
import type { EngineEvent, RunEvent } from '../grading/core/events.ts';
import { grade } from '../grading/core/grade.ts';
import type { GradeRequest } from '../grading/core/grade.ts';
import type { Runtime } from '../grading/core/runtime.ts';
import { measureSlowness } from '../grading/core/cpu-calibration.ts';
import { reachable } from '../checks/kata/reachable.ts';

/** Judges submissions of one kata. */
export interface KataJudge {
  loaded: LoadedKata;
  /** What a verdict on these files hangs on, as a hash. */
  keyOf(files: Files): string;
  /**
   * The verdict that the site would give, without the last tests of a stage in which several loop. If `isHurried` says so when the code has been silent for long, there is none,
   * and the submission wants another turn.
   */
  judge(files: Files, isHurried: () => boolean): Promise<Report | undefined>;
}

/** Prepares a kata's suites, once for all submissions. `engine` names the engine, for the keys. */
export async function openJudge(loaded: LoadedKata, runtime: Runtime, engine: string): Promise<KataJudge> {
  const { version, limits } = loaded.kata;
  const stages = await bundleSuites(loaded);
  const common = hash(JSON.stringify([engine, version, limits, stages]));
  const given = withoutTests(loaded.starter);
  const names = [...Object.keys(loaded.starter), ...Object.keys(loaded.solution)];
  // What the suites cannot come to, such as a script to try things out, is neither compiled nor judged.
  const complete = (files: Files): Files => reachable({ ...given, ...withoutTests(files) }, names);
  return {
    loaded,
    keyOf: (files) => hash(JSON.stringify([common, Object.entries(complete(files)).sort()])),
    judge: (files, isHurried) =>
      judge({ files: complete(files), stages, limits, stopAtFailure: true }, runtime, isHurried),
  };
}

/** The suites never see tests of the learner's. */
export const withoutTests = (files: Files): Files =>
  Object.fromEntries(Object.entries(files).filter(([path]) => !isTestFile(path)));

const hash = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 32);

/** Code that gets no further for this share of a test's time is likely to loop, if the computer is not slow itself. */
const patience = 1 / 4;

/** After so many tests that had to be ended, the stage has failed, and the rest would loop as well. */
const mostEnded = 3;

/** What an engine says when it gets further; what is printed on the way does not count. */
const steps = new Set<EngineEvent['type']>([
  'ready',
  'stage-started',
  'test-started',
  'test-finished',
  'stage-finished',
]);

async function judge(
  request: GradeRequest,
  runtime: Runtime,
  isHurried: () => boolean,
): Promise<Report | undefined> {
  const stop = new AbortController();
  let isAtWork = false;
  let isPostponed = false;
  let silences = 0;
  let ended = 0;
  const timer = setInterval(() => {
    if (!isAtWork || !isHurried()) return;
    silences += 1;
    if (silences < measureSlowness()) return;
    isPostponed = true;
    stop.abort();
  }, request.limits.testMs * patience);
  const count = (event: RunEvent): void => {
    if (event.type === 'test-finished' && event.outcome === 'timeout') ended += 1;
    if (ended === mostEnded) stop.abort();
  };
  const watched: Runtime = {
    name: runtime.name,
    run(job, onEvent, signal) {
      isAtWork = false; // A computer with much to do takes its time to start an engine.
      const listen = (event: EngineEvent): void => {
        if (steps.has(event.type)) {
          isAtWork = true;
          silences = 0;
          timer.refresh();
        }
        onEvent(event);
      };
      return runtime.run(job, listen, signal);
    },
  };
  const report = await grade(request, watched, count, stop.signal);
  clearInterval(timer);
  if (isPostponed) return undefined;
  // That the run was stopped is no reason of its own: the tests that were ended say why.
  return stop.signal.aborted ? { ...report, death: undefined } : report;
}
