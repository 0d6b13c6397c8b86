import type { Failure, Report } from '../../domain/report.ts';
import { compileFiles } from '../compile/compile.ts';
import { withSourceColumn } from '../compile/source-column.ts';
import { withoutDebuggerStatements } from './debugging.ts';
import type { ReportEvent, RunEvent } from './events.ts';
import { emptyReport, reduce } from './reduce.ts';
import type { GradeRequest, Runtime } from './runtime.ts';
import { supervise } from './supervise.ts';

export type { GradeRequest };

let runCount = 0;

/**
 * Grades a submission, emitting events as they happen, and returns the report. Never rejects: every error is
 * in the report. Aborting `signal` ends the run immediately and marks unfinished tests as `lost`.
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
  const { files, ...options } = runtime.prepare?.(request) ?? request;
  const compiled = compileFiles(files);
  if ('failure' in compiled) {
    die(compiled.failure);
    return report;
  }
  const modules = options.untimed ? compiled.modules : withoutPauses(compiled.modules);
  const job = { ...options, modules, decided: [] };
  const inSource = (failure: Failure): Failure => withSourceColumn(failure, files, compiled.modules);
  const emitForRun = (event: ReportEvent): void =>
    emit({ run, ...('failures' in event ? { ...event, failures: event.failures.map(inSource) } : event) });
  const death = await supervise(job, runtime, emitForRun, () => report, signal);
  if (death) die(death);
  else emit({ run, type: 'finished', durationMs: elapsed() });
  return report;
}

/** The watchdog would take a pause in a debugger for an infinite loop. */
function withoutPauses(modules: Record<string, string>): Record<string, string> {
  const entries = Object.entries(modules);
  return Object.fromEntries(entries.map(([path, code]) => [path, withoutDebuggerStatements(code)]));
}
