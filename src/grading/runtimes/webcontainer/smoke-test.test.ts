import { expect, it, vi } from 'vitest';
import type { Runtime } from '../../core/runtime.ts';
import { runSmokeTest } from './smoke-test.ts';

const grade = vi.hoisted(() => vi.fn());
vi.mock('../../core/grade.ts', () => ({ grade }));

const passed = { outcome: 'passed', failures: [] };
const failedAt = (line: number): object => ({
  outcome: 'failed',
  failures: [{ location: { file: 'code.ts', line } }],
});
const correct = [passed, failedAt(2), failedAt(3), passed, passed];

function check(tests: object[], death?: object): Promise<void> {
  grade.mockResolvedValue({ death, stages: [{ tests, failures: [] }] });
  return runSmokeTest({} as Runtime);
}

it('accepts a container only if every verdict and line is right', async () => {
  await check(correct);
  await expect(check(correct.with(1, failedAt(9)))).rejects.toThrow('locates an error');
  await expect(check(correct.with(2, passed))).rejects.toThrow('unhandled rejection');
  await expect(check([], { message: 'out of memory' })).rejects.toThrow('out of memory');
});
