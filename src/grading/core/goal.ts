import type { ConsoleLine, Failure } from '../../domain/report.ts';
import { compileModule } from '../compile/compile.ts';
import type { RunEvent } from './events.ts';
import { grade } from './grade.ts';
import type { Runtime } from './runtime.ts';

/** The result of running a cell that has a goal. */
export interface GoalRun {
  isMet: boolean;
  /** What kept the cell from compiling, or its experiment from finishing. */
  failure?: Failure | undefined;
  /** The first hidden test that failed. */
  missed?: { test: string; failure: Failure } | undefined;
}

const stage = 'goal';
const experimentTitle = 'runs the experiment';
const experimentId = `${stage} › ${experimentTitle}`;

/** Short, because a reader who has written an infinite loop waits this long. A slow computer gets more. */
const limits = { testMs: 6_000, suiteMs: 35_000, memoryMb: 256 };

/**
 * Compiles a goal's `check` block, which uses the cell's exports `names`, into a suite whose first test runs the
 * experiment. Each later test evaluates the cell again, so that no module variable keeps an earlier value.
 */
export const goalSuite = (check: string, names: readonly string[]): string => `
const { beforeEach, describe, expect, it } = require('vitest');
const { story } = require('lockstep/kit');
it('${experimentTitle}', async () => {
  const cell = __loader.namespace('./snippet');
  if ('experiment' in cell) await cell.experiment();
  else console.info('Run calls the function experiment, but this code does not export it.');
});
let ${names.join()};
const reload = () => {
  __loader.forgetModules();
  ({ ${names.join()} } = require('./snippet'));
};
describe('', () => {
  beforeEach(reload);
  ${compileModule(check, 'check.ts')}
});`;

/**
 * Runs a cell with a suite from `goalSuite`, and calls `onLine` for each line that the experiment prints. Only the
 * hidden tests decide the goal, because readers may change the experiment. Never rejects.
 */
export async function runGoal(
  source: string,
  suite: string,
  runtime: Runtime,
  onLine: (line: ConsoleLine) => void,
  signal?: AbortSignal,
): Promise<GoalRun> {
  const controller = new AbortController();
  const stop = (): void => controller.abort();
  if (signal?.aborted) stop();
  signal?.addEventListener('abort', stop);
  const onEvent = (event: RunEvent): void => {
    if (event.type === 'console' && event.line.test === experimentId) onLine(event.line);
    if (event.type !== 'test-finished' || event.id === experimentId) return;
    // The goal is missed, and each further test could take as long.
    if (event.outcome === 'timeout' || event.outcome === 'crashed') stop();
  };
  const stages = [{ id: stage, path: 'goal.test.ts', code: suite }];
  const request = { files: { 'snippet.ts': source }, stages, limits, stopAtFailure: true };
  const report = await grade(request, runtime, onEvent, controller.signal);

  const [experiment, ...checks] = report.stages[0]?.tests ?? [];
  const failed = checks.find(({ failures }) => failures.length > 0);
  const [checkFailure] = failed?.failures ?? [];
  if (failed && checkFailure) {
    const missed = { test: failed.path.join(', '), failure: checkFailure };
    return { isMet: false, failure: experiment?.failures[0], missed };
  }
  const interruption = report.death ?? report.stages[0]?.failures[0];
  const hasPassed = checks.length > 0 && checks.every(({ outcome }) => outcome === 'passed');
  return { isMet: hasPassed && !interruption, failure: experiment?.failures[0] ?? interruption };
}
