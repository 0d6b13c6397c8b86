import type { PyodideInterface } from 'pyodide';
import type { PyProxy } from 'pyodide/ffi';
import * as kit from '../../kit/index.ts';
import { describeException } from '../../kit/stories/show.ts';
import { collectionHook, growthLimit, testCase } from '../../kit/stories/test-case.ts';
import { wording } from '../../kit/stories/wording.ts';
import type { PythonJob } from '../core/runtime.ts';
import type { PythonHost, PythonOptions, PythonSession } from '../engine/host.ts';
import { connectProgram } from '../programs/program-under-test.ts';
import { standInPackage } from '../programs/stand-in-files.ts';
import type { StepRecorder } from '../steps/language.ts';
import { Bridge, type Send } from './bridge.ts';
import { createCallClock } from './call-clock.ts';
import { limitCalls } from './call-limit.ts';
import { createPytestSyntax } from './copy/pytest-syntax.ts';
import { Entropy } from './entropy.ts';
import { loadInterpreter } from './interpreter.ts';
import type { LongCalls } from './long-calls.ts';
import { createNodeChannel } from './node-channel.ts';
import { splitPack } from './pack.ts';
import { pythonPackage } from './request.ts';
import { traceSteps } from './trace-steps.ts';
import { createTranslator, locate } from './wording/translator.ts';

const { queueMicrotask, setTimeout } = globalThis;

/** A call's limit in a recording's first run. The code may have gained an endless loop since it was graded. */
const planningCallMs = 8_000;
/** A call gets this many times its limit while the state at its steps is read. */
const snapshotSlowdown = 4;

type TextFunction = (text: string) => string;

/** An interpreter that has had no job yet. */
export interface FreshInterpreter {
  pyodide: PyodideInterface;
  entropy: Entropy;
}

/** Passes output to the current console. Pyodide keeps the methods that it finds, and a job installs its own later. */
const currentConsole = Object.fromEntries(
  (['log', 'info', 'debug', 'warn', 'error', 'trace'] as const).map((method) => [
    method,
    (...values: unknown[]): void => console[method](...values),
  ]),
);

/** Restores Python from its snapshot. Call it after hardening. It needs no job, so a spare sandbox does it in advance. */
export async function restoreInterpreter(
  packed: Uint8Array,
  compile: PythonHost['compile'],
): Promise<FreshInterpreter> {
  const pack = splitPack(packed);
  const entropy = new Entropy();
  const globals = { crypto: entropy, console: currentConsole };
  const pyodide = await loadInterpreter(pack, compile, { _loadSnapshot: pack.snapshot }, globals);
  return { pyodide, entropy };
}

/** Gives an interpreter its job, without running any of the learner's code. */
export function startPython(
  job: PythonOptions,
  { pyodide, entropy }: FreshInterpreter,
  { emit, cpuMs }: PythonHost,
  steps?: StepRecorder,
): PythonSession {
  const { files, declared, callMs } = job.python as PythonJob;
  const recordingMs = job.steps?.plan ? snapshotSlowdown * callMs : planningCallMs;
  const limitMs = job.steps ? recordingMs : callMs;
  const rules = { limitMs: job.untimed ? Infinity : limitMs, hasPartialCredit: job.everyStage === true };
  const { calls, amend } = limitCalls(pyodide, rules, createCallClock(cpuMs), emit);
  const session = pyodide.pyimport('lockstep_bridge.session') as PyProxy & {
    connect(host: object): Send;
    node_handler(askHost: TextFunction): TextFunction;
  };
  const receive: TextFunction = session.node_handler((query) => channel.answer(query));
  const channel = createNodeChannel(entering(calls, receive));
  const host = {
    answer: (handle: number, owner: number, request?: string) => bridge.answer(handle, owner, request),
    value: (handle: number) => bridge.valueOf(handle),
    // The channel would hold a node's lines back until its turn is over.
    write: steps ? (line: string) => steps.print(line) : channel.print,
    raised: (error: string, place: string) =>
      void testCase.current.story?.addEffect('exception', () => describeException('raised', error, place)),
  };
  const bridge: Bridge = new Bridge(entering(calls, session.connect(host)));
  bridge.control('configure', Object.entries(files), JSON.stringify(declared ?? {}), loopFunctions(calls));
  let isInTest = false;
  if (steps) traceSteps(pyodide, steps, () => isInTest);
  collectionHook.collect = () => bridge.control('collect_garbage');
  // The bridge adds the same time to a call at every size, which would hide a scan below the usual limit.
  Object.assign(growthLimit, { ratio: 6, clear: 24 });

  /** Returns the error if the interpreter has ended. */
  const tryControl = (name: string): Error | undefined => {
    try {
      bridge.control(name);
      return undefined;
    } catch (error) {
      return error as Error;
    }
  };

  const translator = createTranslator(job.python as PythonJob, (name, argument) =>
    bridge.control(name, argument),
  );
  wording.python = translator.wording;
  const program = job.program && connectProgram(job.program, channel, () => undefined);

  let releaseHandles: (() => void) | undefined;
  const { sentences, translate } = translator;
  const python = {
    sentences,
    exportsOf: (path: string) => bridge.control('exports_of', path),
    testsIn: (path: string) => bridge.control('tests_in', path),
  };
  return {
    packages: {
      [pythonPackage]: python,
      'lockstep/kit': { ...kit, print: sentences.print },
      ...(program && { [standInPackage]: program.exports }),
    },
    testSyntax: () => createPytestSyntax(job.python as PythonJob),
    startStage(id) {
      entropy.seed(id);
      releaseHandles = bridge.trackHandles();
      calls.startStage();
      bridge.control('start_stage', declared?.types ?? '', program ? 'main.py' : '');
    },
    releaseStage: () => releaseHandles?.(),
    startTest(id) {
      entropy.seed(id);
      tryControl('start_test');
      isInTest = true;
    },
    hasCrashed: () => tryControl('end_line') !== undefined,
    finishTest() {
      isInTest = false; // The check for determinism repeats the nodes' turns.
      const crash = tryControl('end_line');
      if (crash) return [{ kind: 'crash', message: crash.message, rootCause: true }];
      const failures = program?.finishTest() ?? [];
      return calls.failure ? [calls.failure] : failures;
    },
    translate: (event) => amend(translate(event)),
    locate: (failure) => locate(failure, files),
  };
}

/** What Python's event loop needs from this one, in the order that `configure` takes them. */
function loopFunctions(calls: LongCalls): unknown[] {
  const defer = (callback: () => void, ms?: number): void => {
    const wake = calls.continuing(callback, ms);
    if (ms === undefined) queueMicrotask(wake);
    else setTimeout(() => wake(), ms);
  };
  const whenSettled = (promise: Promise<unknown>, resolve: () => void, reject: () => void): void => {
    promise.then(calls.continuing(resolve), calls.continuing(reject));
  };
  return [defer, rethrow, whenSettled];
}

function rethrow(error: unknown): never {
  throw error;
}

/** Wraps a way into Python. The bridge catches every exception, so an error that escapes has ended the interpreter. */
const entering =
  <Args extends unknown[], Result>(calls: LongCalls, call: (...args: Args) => Result) =>
  (...args: Args): Result => {
    calls.enter();
    try {
      return call(...args);
    } catch (cause) {
      const message =
        'The Python interpreter has stopped. The usual causes are very deep recursion and `os._exit`.';
      throw Object.assign(new Error(message, { cause }), { rootCause: true });
    } finally {
      calls.leave();
    }
  };
