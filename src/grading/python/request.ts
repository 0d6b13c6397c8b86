import { filterFiles, type Files } from '../../shared/domain/files.ts';
import { isGeneratedPath } from '../../shared/domain/kata/folder.ts';
import type { Kata } from '../../shared/domain/kata/kata.ts';
import type { GradeRequest, PythonJob, Runtime, StageSuite } from '../core/runtime.ts';
import type { ServerOptions } from '../core/serve-protocol.ts';
import { standInFiles } from '../programs/stand-in-files.ts';
import { tagSentences } from './wording/tag-sentences.ts';

/** The package from which the stand-in files import. */
export const pythonPackage = 'lockstep/python';

/** Python gets this many times a kata's time limits. */
const slowdown = 10;
/** For the interpreter's heap. */
const extraMemoryMb = 128;
/** The limit for a node's turn. Another call gets at least as long as a whole test does in TypeScript. */
const minCallMs = 10_000;

/** `my-queue.ts` is `my_queue.py`. */
export const pythonPath = (path: string): string => path.replaceAll('-', '_').replace(/\.ts$/, '.py');

/**
 * Turns a request whose `files` are Python into one that an engine with Python can run. `starter` is the kata's
 * starter in TypeScript, of which the suites still import the files that Python does not replace. The signatures in
 * `pythonStarter` explain a missing method or a result of the wrong type. Without it, the learner's own annotations do.
 */
export function pythonRequest(
  { slug, program, python: declared }: Pick<Kata, 'slug' | 'program' | 'python'>,
  starter: Files,
  { files, stages, limits, ...rest }: GradeRequest,
  pythonStarter?: Files,
): GradeRequest {
  const standIns = (declared?.replaces ?? []).map((path) => [
    path,
    `module.exports = require('${pythonPackage}').exportsOf('${pythonPath(path)}');`,
  ]);
  const imported = program ? standInFiles(program, starter) : { ...starter, ...Object.fromEntries(standIns) };
  const suites = stages.filter((stage) => stage.own).map(({ path }) => [suitePath(path), suiteCode(path)]);
  const callMs = program ? minCallMs : Math.max(minCallMs, limits.testMs);
  return {
    ...rest,
    files: { ...imported, ...Object.fromEntries(suites) },
    python: { files: ownFiles(files), starter: pythonStarter && ownFiles(pythonStarter), declared, callMs },
    program: program && { kata: slug, declared: program },
    stages: stages.map((stage) =>
      stage.own ? { ...stage, path: suitePath(stage.path) } : hiddenSuite(stage),
    ),
    limits: {
      testMs: slowdown * limits.testMs,
      suiteMs: slowdown * limits.suiteMs,
      memoryMb: limits.memoryMb + extraMemoryMb,
    },
  };
}

/** Makes a runtime whose engine has Python take submissions in Python. */
export const pythonRuntime = (
  kata: Pick<Kata, 'slug' | 'program' | 'python'>,
  starter: Files,
  inner: Runtime,
  pythonStarter?: Files,
): Runtime => ({
  ...inner,
  prepare: (request) => pythonRequest(kata, starter, request, pythonStarter),
});

/** As `pythonRequest`, for a server or a scene. A server keeps its time limit, which then covers one request instead of a test. */
export function pythonServer(
  kata: Pick<Kata, 'slug' | 'program' | 'python'>,
  starter: Files,
  options: ServerOptions,
  pack?: PythonJob['pack'],
): ServerOptions {
  const request = { ...options, stages: [], stopAtFailure: false };
  const { files, python, program, limits } = pythonRequest(kata, starter, request);
  return {
    ...options,
    ...(options.isScene && { limits }),
    program,
    files,
    python: python && { ...python, pack },
  };
}

const suitePath = (testFile: string): string => `${testFile}.test.ts`;

/** Registers the tests of a Python file with Vitest. Their classes become `describe` blocks. */
const suiteCode = (testFile: string): string => `const { describe, it } = require('vitest');
function register([title, ...inner], run) {
  if (inner.length > 0) return describe(title, () => register(inner, run));
  it(title, ({ task }) => {
    task.meta.skipReason = run();
  });
}
for (const [titles, run] of require('${pythonPackage}').testsIn(${JSON.stringify(testFile)})) register(titles, run);`;

const ownFiles = (files: Files): Files =>
  filterFiles(files, (path) => path.endsWith('.py') && !isGeneratedPath(path));

const hiddenSuite = (stage: StageSuite): StageSuite => ({
  ...stage,
  code: tagSentences(stage.code, `require('${pythonPackage}').sentences`),
});
