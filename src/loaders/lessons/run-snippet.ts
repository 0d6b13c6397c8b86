import { runInNewContext } from 'node:vm';
import { isRecord } from '../../domain/is-record.ts';
import { compileModule } from '../../grading/compile/compile.ts';
import { createConsole } from '../../grading/engine/console.ts';
import { unsandboxedLibraries } from '../../grading/engine/imports/unsandboxed.ts';
import { evaluateModule, type ModuleEnvironment } from '../../grading/engine/modules.ts';
import * as kit from '../../kit/index.ts';

/** A snippet did not finish, so its output is unknown. */
export class SnippetTimeout extends Error {}

/**
 * Runs a snippet and returns its output as the page would show it. Rethrows its errors. A busy computer can cause a
 * timeout, so it tries each time limit in turn before it throws a `SnippetTimeout`.
 */
export function runSnippet(program: string, limitsMs: readonly number[] = [10_000, 30_000]): string {
  for (const limitMs of limitsMs) {
    try {
      return runWithin(program, limitMs);
    } catch (error) {
      const isTimeout = isRecord(error) && error['code'] === 'ERR_SCRIPT_EXECUTION_TIMEOUT';
      if (!isTimeout) throw error;
    }
  }
  throw new SnippetTimeout(
    `the program did not finish in ${Math.max(...limitsMs) / 1_000} s. Look for an infinite loop, or check again when the computer is less busy`,
  );
}

function runWithin(program: string, limitMs: number): string {
  let printed = '';
  const console = createConsole((_, text) => {
    printed += `${text}\n`;
  });
  const world: ModuleEnvironment = {
    modules: {},
    forSuite: { 'lockstep/kit': kit },
    forCode: {},
    compile:
      (code, _, params) =>
      (...args) => {
        const globals = { Buffer, console, structuredClone, TextEncoder, TextDecoder, __arguments: args };
        const options = { timeout: limitMs, microtaskMode: 'afterEvaluate' } as const;
        runInNewContext(
          `(function(${params.join(',')}){${code}\n}).apply(this, __arguments)`,
          globals,
          options,
        );
      },
  };
  const libraries = unsandboxedLibraries(undefined, world.compile);
  evaluateModule({ ...world, libraries }, 'snippet.ts', compileModule(program, 'snippet.ts'));
  return printed;
}
