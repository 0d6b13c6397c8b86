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
import { reachableFiles } from '../checks/kata/reachable-files.ts';

/** Judges submissions of one kata. */
export interface KataGrader {
  loaded: LoadedKata;
  /** What a verdict on these files hangs on, as a hash. */
  keyOf(files: Files): string;
  /**
   * The verdict that the site would give, without the last tests of a stage in which several loop. If `isHurried` says so when the code has been silent for long, there is none,
   * and the submission wants another turn.
   */
  judge(files: Files, othersWaiting: () => boolean): Promise<Report | undefined>;
}

/** Prepares a kata's suites, once for all submissions. `engine` names the engine, for the keys. */
export async function openJudge(loaded: LoadedKata, runtime: Runtime, engine: string): Promise<KataGrader> {
  const { version, limits } = loaded.kata;
  const stages = await bundleSuites(loaded);
  const common = hash(JSON.stringify([engine, version, limits, stages]));
  const starterFiles = withoutTests(loaded.starter);
  const names = [...Object.keys(loaded.starter), ...Object.keys(loaded.solution)];
  // What the suites cannot come to, such as a script to try things out, is neither compiled nor judged.
  const workspaceOf = (files: Files): Files =>
    reachableFiles({ ...starterFiles, ...withoutTests(files) }, names);
  return {
    loaded,
    keyOf: (files) => hash(JSON.stringify([common, Object.entries(workspaceOf(files)).sort()])),
    judge: (files, othersWaiting) =>
      gradeOrPostpone(
        { files: workspaceOf(files), stages, limits, stopAtFailure: true },
        runtime,
        othersWaiting,
      ),
  };
}

/** The suites never see tests of the learner's. */
export const withoutTests = (files: Files): Files =>
  Object.fromEntries(Object.entries(files).filter(([path]) => !isTestFile(path)));

const hash = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 32);

/** Code that gets no further for this share of a test's time is likely to loop, if the computer is not slow itself. */
const stallShare = 1 / 4;

/** After so many tests that had to be ended, the stage has failed, and the rest would loop as well. */
const maxTimeouts = 3;

/** What an engine says when it gets further; what is printed on the way does not count. */
const progressEvents = new Set<EngineEvent['type']>([
  'ready',
  'stage-started',
  'test-started',
  'test-finished',
  'stage-finished',
]);

async function gradeOrPostpone(
  request: GradeRequest,
  runtime: Runtime,
  othersWaiting: () => boolean,
): Promise<Report | undefined> {
  const stop = new AbortController();
  let hasStarted = false;
  let isPostponed = false;
  let stalledTicks = 0;
  let timeouts = 0;
  const timer = setInterval(() => {
    if (!hasStarted || !othersWaiting()) return;
    stalledTicks += 1;
    if (stalledTicks < measureSlowness()) return;
    isPostponed = true;
    stop.abort();
  }, request.limits.testMs * stallShare);
  const countTimeouts = (event: RunEvent): void => {
    if (event.type === 'test-finished' && event.outcome === 'timeout') timeouts += 1;
    if (timeouts === maxTimeouts) stop.abort();
  };
  const watched: Runtime = {
    name: runtime.name,
    run(job, onEvent, signal) {
      hasStarted = false; // A computer with much to do takes its time to start an engine.
      const listen = (event: EngineEvent): void => {
        if (progressEvents.has(event.type)) {
          hasStarted = true;
          stalledTicks = 0;
          timer.refresh();
        }
        onEvent(event);
      };
      return runtime.run(job, listen, signal);
    },
  };
  const report = await grade(request, watched, countTimeouts, stop.signal);
  clearInterval(timer);
  if (isPostponed) return undefined;
  // That the run was stopped is no reason of its own: the tests that were ended say why.
  return stop.signal.aborted ? { ...report, death: undefined } : report;
}
