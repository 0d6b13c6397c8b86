import type { Files } from '../../domain/files.ts';
import type { Limits } from '../../domain/kata.ts';
import type { Failure, Report } from '../../domain/report.ts';
import { compileFiles } from '../compile/compile.ts';
import type { ReportEvent, RunEvent } from './events.ts';
import { emptyReport, reduce } from './reduce.ts';
import type { Runtime, StageSuite } from './runtime.ts';
import { supervise } from './supervise.ts';

/** What is graded, by which suites, within which limits. */
export interface GradeRequest {
  files: Files;
  /** Compiled suites (see `compile.ts` and `sealed-suite.ts`), in the order in which they are run. */
  stages: StageSuite[];
  limits: Limits;
  /** Ends the run at the first stage that fails: later stages build on earlier ones. */
  stopAtFailure: boolean;
  /** The id of the one test to run, as an earlier report has it; `null` runs none, and only lists them. */
  only?: string | null | undefined;
  /** Seed for the order of tests; absent, they run as written. */
  shuffleSeed?: number;
}

let runCount = 0;

/**
 * Grades a submission: events as they happen, then the whole report. Never rejects: whatever goes wrong is
 * in the report. Aborting `signal` ends the run at once; what has not been decided by then is `lost`.
 */
export async function grade(
  request: GradeRequest,
  runtime: Runtime,
  onEvent: (event: RunEvent) => void = () => undefined,
  signal: AbortSignal = new AbortController().signal,
): Promise<Report> {
  runCount += 1;
  const run = `run-${String(runCount)}`;
  const start = performance.now();
  const elapsed = (): number => performance.now() - start;
  let report = emptyReport(
    run,
    request.stages.map(({ id }) => id),
  );
  const emit = (event: RunEvent): void => {
    report = reduce(report, event);
    onEvent(event);
  };
  const die = (failure: Failure): void => emit({ run, type: 'died', failure, durationMs: elapsed() });

  emit({ run, type: 'started', runtime: runtime.name, stages: request.stages.map(({ id }) => id) });
  const compiled = compileFiles(request.files);
  if ('failure' in compiled) {
    die(compiled.failure);
    return report;
  }
  const { stages, limits, stopAtFailure, only, shuffleSeed } = request;
  const job = { modules: compiled.modules, stages, decided: [], only, stopAtFailure, shuffleSeed, limits };
  const emitForRun = (event: ReportEvent): void => emit({ run, ...event });
  const death = await supervise(job, runtime, emitForRun, () => report, signal);
  if (death) die(death);
  else emit({ run, type: 'finished', durationMs: elapsed() });
  return report;
}
