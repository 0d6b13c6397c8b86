import { writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import type { Reporter, TestModule } from 'vitest/node';
import { reportsGrowth } from '../../../src/kit/growth.ts';

/** `grew` is a failure of a measured growth check (`src/kit/growth.ts`). */
export type TestResult = 'passed' | 'failed' | 'grew';

/** Keyed by `<suite file> › <titles>`. */
export type TestResults = Record<string, TestResult>;

/** Plain Vitest's results for each target. */
export type PlainOutcomes = Record<string, TestResults>;

/** Distinguishes a growth failure from others by the value that the assertion received. */
export const resultOf = (passed: boolean, received: readonly unknown[]): TestResult =>
  passed ? 'passed' : received.some((value) => reportsGrowth(String(value))) ? 'grew' : 'failed';

/** Writes every test's outcome to the file named in `PLAIN_OUTPUT`. */
export default class OutcomesReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const outcomes: PlainOutcomes = {};
    for (const module of modules) {
      const target = (outcomes[module.project.name] ??= {});
      for (const test of module.children.allTests()) {
        const title = test.fullName.split(' > ').join(' › ');
        const { state, errors = [] } = test.result();
        target[`${basename(module.moduleId)} › ${title}`] = resultOf(
          state === 'passed',
          errors.map(({ actual }) => actual),
        );
      }
    }
    writeFileSync(process.env['PLAIN_OUTPUT'] ?? '', JSON.stringify(outcomes));
  }
}
