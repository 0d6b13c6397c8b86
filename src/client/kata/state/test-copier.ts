import type { Files } from '../../../domain/files.ts';
import { once } from '../../../domain/once.ts';
import {
  copyAsTest,
  type CopiedTest,
  type CopyRequest,
  type NoCopy,
} from '../../../grading/core/copy-as-test.ts';
import type { StageSuite } from '../../../grading/core/runtime.ts';
import { workerRuntime } from '../../../grading/runtimes/site.ts';
import { fetchFile } from '../../../browser/loading/fetch-file.ts';
import type { PageData } from '../page-data.ts';
import type { CodeState } from '../../../browser/autosave/code.ts';
import { createLimiter } from '../../../domain/limiter.ts';

/** Turns failed hidden tests into tests of the learner's own. */
export interface TestCopier {
  /**
   * Resolves to undefined if `signal` was aborted first. Rejects if the hidden suites or the solution, which checks the
   * copy, cannot be fetched.
   */
  copy(test: CopyRequest['test'], signal: AbortSignal): Promise<CopiedTest | NoCopy | undefined>;
  /** Adds a test file under a new name, and returns that name. */
  add(source: string): string;
}

export function createTestCopier(
  data: PageData,
  { autosave }: CodeState,
  hiddenSuites: () => Promise<StageSuite[]>,
): TestCopier {
  const loadSolution = once(
    async () => data.solution && (JSON.parse(await (await fetchFile(data.solution.url)).text()) as Files),
  );
  // The learner can open many failures at once.
  const limit = createLimiter(1);
  return {
    copy: (test, signal) =>
      limit(async () => {
        if (signal.aborted) return undefined;
        const { files } = autosave.session;
        const request = { test, files, loadSolution, suites: await hiddenSuites(), limits: data.kata.limits };
        return copyAsTest(request, workerRuntime(), signal);
      }),
    add(source) {
      const { files } = autosave.session;
      const taken = new Set(Object.keys(files).map((path) => path.toLowerCase()));
      let name = 'copied.test.ts';
      for (let n = 2; taken.has(name); n++) name = `copied-${n}.test.ts`;
      autosave.setFiles({ ...files, [name]: source });
      return name;
    },
  };
}
