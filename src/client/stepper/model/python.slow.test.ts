import { assert, expect, it } from 'vitest';
import { grade } from '../../../grading/core/grade.ts';
import { limits, runtimeFor, suiteOf } from '../../../grading/python/python-fixture.ts';
import { recordSteps } from '../../../grading/steps/record-steps.ts';
import { checkStatements, ProgramWriter } from './programs-fixture.ts';
import { indexRecording } from './run.ts';

const programCount = 12;

it('changes no result of random Python programs, and credits no change to another line or call', async () => {
  const writer = new ProgramWriter(1, 'python');
  for (let index = 0; index < programCount; index++) writer.addProgram(`program${index}`);
  const files = { 'subject.py': writer.lines.join('\n') };
  // The test fails with a hash of all values, in the order in which they were written.
  const suite = suiteOf('subject', {
    all: `const all = [];
      const tag = (via, slot) => all[all.push(via + ' ' + slot + ' #' + all.length) - 1];
      for (let index = 0; index < ${programCount}; index++) {
        const main = py['program' + index](tag);
        all.push(await Promise.all([1, 2].map((call) => main(String(3 * index + call)))));
      }
      expect([...all.join()].reduce((hash, each) => (31 * hash + each.charCodeAt(0)) | 0, 0)).toBe('');`,
  });
  const runtime = await runtimeFor({ slug: 'steps', python: { replaces: ['subject.ts'] } });
  const report = await grade({ files, stages: [suite], limits, stopAtFailure: true }, runtime);
  const test = report.stages[0]?.tests[0];
  assert(test);
  const [failure] = test.failures;
  expect(failure?.received, failure?.message).toMatch(/^-?\d+$/);
  const recording = await recordSteps({ test, failure, files, suites: [suite], limits }, runtime);
  if ('reason' in recording) throw new Error(recording.reason);
  expect(recording.verdict).toMatchObject({ received: failure?.received });
  expect(recording.callCount).toBe(3 * programCount);
  const { falsehoods, credited } = checkStatements(indexRecording(recording));
  expect(falsehoods).toEqual([]);
  expect(credited.size).toBeGreaterThan(200);
});
