import * as vitest from 'vitest';
import * as kit from 'lockstep/kit';
import { processError, startTests } from 'vitest/internal/browser';
import type { RunnerTestSuite } from 'vitest';
import type { Failure } from '../../domain/report.ts';
import { witness } from '../../kit/witness.ts';
import type { EarlyFailure } from '../../kit/witness.ts';
import { idleIntervalMs } from '../core/events.ts';
import type { Job, StageSuite } from '../core/runtime.ts';
import { createConsole } from './console.ts';
import { toFailure } from './failure.ts';
import { harden } from './harden.ts';
import type { EngineHost } from './host.ts';
import { evaluate } from './modules.ts';
import type { Builtins } from './modules.ts';
import { createRunner } from './runner.ts';
import type { StageRun } from './runner.ts';
import { provideState, runnerConfig } from './vitest-state.ts';

/** Captured before any learner code is loaded. */
const { setInterval, clearInterval } = globalThis;

/**
 * Runs a job in this world, which is hardened on the way. After a learner’s job it is to be thrown away.
 * Stages run one after the other, each with modules of its own; the promise resolves after `finished`.
 */
export async function runJob(job: Job, host: EngineHost): Promise<void> {
  const config = runnerConfig(job);
  provideState(config);
  let stage: StageRun | undefined;
  const emitEarlyFailures = (failures: Failure[]): void => {
    if (stage?.currentTest !== undefined)
      host.emit({ type: 'test-failing', id: stage.currentTest, failures });
  };
  host.onUnhandledError((error) => {
    if (stage?.unhandled.push(unhandledFailure(error, job.modules)) === 1)
      emitEarlyFailures([...stage.unhandled]);
  });
  witness.see = (failure) => emitEarlyFailures([earlyFailure(failure, job.modules)]);
  const console = createConsole((level, text) => {
    const line = {
      level,
      text,
      stage: stage?.id ?? '',
      ...(stage?.currentTest !== undefined && { test: stage.currentTest }),
    };
    host.emit({ type: 'console', line });
  });
  Object.defineProperty(globalThis, 'console', { value: console, writable: true, configurable: true });
  harden(job.stages.some(({ code }) => usesFetchTypes.test(code)));
  host.removeUnsafeGlobals();
  const restoreGlobals = snapshotGlobals();
  host.emit({ type: 'ready' });
  const heartbeat = setInterval(() => host.emit({ type: 'idle' }), idleIntervalMs);
  for (const suite of job.stages) {
    stage = prepareStage(job, suite, host);
    const passed = await runStage(stage, config);
    if (vitest.vi.isFakeTimers()) vitest.vi.useRealTimers();
    restoreGlobals();
    if (!passed && job.stopAtFailure) break;
  }
  clearInterval(heartbeat);
  host.emit({ type: 'finished' });
}

/**
 * Runs a stage that nobody hears of. Browsers compile code when it is first called: what every test needs has been
 * called once when a job comes.
 */
export async function warmUp(host: EngineHost): Promise<void> {
  const suite = { id: 'rehearsal', path: 'rehearsal.test.ts', code: warmUpSuite };
  const limits = { testMs: 1_000, suiteMs: 1_000, memoryMb: 64 };
  const job = { modules: {}, stages: [suite], decided: [], stopAtFailure: true, limits };
  const config = runnerConfig(job);
  provideState(config);
  await runStage(prepareStage(job, suite, { ...host, emit: () => undefined }), config);
}

const warmUpSuite = `const { describe, expect, it } = require('vitest');
const { story } = require('lockstep/kit');
describe('a', () => it('b', story('c', (s) => expect(s.watch('d', { e: () => [{ f: 1 }] }).e()).toEqual([{ f: 1 }]))));`;

/** Node loads these on first use, which takes 30 ms: they are frozen where a suite stands on them. */
const usesFetchTypes = /\b(?:Headers|Request|Response)\b/;

const forSuite: Builtins = { vitest, 'lockstep/kit': kit };
const forCode: Builtins = { 'lockstep/kit': kit };

function prepareStage(job: Job, suite: StageSuite, host: EngineHost): StageRun {
  const environment = { modules: job.modules, forSuite, forCode, compile: host.compile };
  return {
    id: suite.id,
    path: suite.path,
    load: () => {
      evaluate(environment, suite.path, suite.own ? (job.modules[suite.path] ?? '') : suite.code);
    },
    decided: new Set(job.decided),
    only: job.only,
    sources: job.modules,
    host,
    currentTest: undefined,
    unhandled: [],
  };
}

async function runStage(stage: StageRun, config: object): Promise<boolean> {
  const runner = createRunner(stage, config);
  const start = runner.now();
  const [file] = await startTests([stage.path], runner as unknown as Parameters<typeof startTests>[1]);
  await stage.host.settle();
  runner.reportRemaining();
  const errors = file ? suiteErrors(file) : [];
  const failures = [...errors.map((error) => toFailure(error, stage.sources)), ...stage.unhandled.splice(0)];
  if (file?.tasks.length === 0 && failures.length === 0) failures.push(noTests);
  stage.host.emit({ type: 'stage-finished', stage: stage.id, durationMs: runner.now() - start, failures });
  return file?.result?.state === 'pass' && failures.length === 0;
}

/** What went wrong outside any test: at import, or in a hook of the file or of a `describe`. */
function suiteErrors(suite: RunnerTestSuite): unknown[] {
  const nested = suite.tasks.flatMap((task) => (task.type === 'suite' ? suiteErrors(task) : []));
  return [...(suite.result?.errors ?? []), ...nested];
}

const noTests: Failure = {
  kind: 'error',
  message: 'No test was found in this file.',
  why: 'A suite without tests proves nothing, so it never passes.',
};

/** Vitest turns what an error holds into text, in place: the error itself is still to be thrown. */
function earlyFailure({ error, story, why }: EarlyFailure, sources: Job['modules']): Failure {
  const copy: unknown = typeof error === 'object' && error ? Object.create(error) : error;
  return toFailure({ ...(processError(copy) as object), story, why }, sources);
}

function unhandledFailure(error: unknown, sources: Job['modules']): Failure {
  const failure = toFailure(processError(error), sources);
  return {
    ...failure,
    kind: 'unhandled',
    why: failure.why ?? 'This error was thrown, or its promise rejected, where nothing was waiting for it.',
  };
}

/** Globals that stay replaceable (fake timers need them). The rest are frozen, or Node loads them on first use. */
const replaceable =
  `Date Intl performance console queueMicrotask setTimeout clearTimeout setInterval clearInterval
  setImmediate clearImmediate`.split(/\s+/);

/** What one stage adds to the global object, or replaces there, is not there for the next. */
function snapshotGlobals(): () => void {
  const keys = new Set(Reflect.ownKeys(globalThis));
  const before = new Map(
    replaceable.map((name) => [name, Reflect.getOwnPropertyDescriptor(globalThis, name)]),
  );
  return () => {
    for (const key of Reflect.ownKeys(globalThis))
      if (!keys.has(key)) Reflect.deleteProperty(globalThis, key);
    for (const [name, descriptor] of before) {
      if (descriptor?.configurable) Reflect.defineProperty(globalThis, name, descriptor);
    }
  };
}
