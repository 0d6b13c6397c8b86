import { expect, it } from 'vitest';
import { checkDetectionRate } from './check-detection-rate.ts';
import { failure, report, stage } from '../trial-fixture.ts';

const after = (run: number, runs = 300) => ({
  outcome: 'failed' as const,
  failures: [
    failure({ story: [`(The shortest failing schedule: found with seed ${run}, run ${run} of ${runs}.)`] }),
  ],
});
const impostor = { name: 'two-leaders', stage: 'chaos' };

it('wants what only chance finds to be found in the first third of the runs', () => {
  const late = { one: after(200), two: after(150), three: 'passed' as const };
  expect(checkDetectionRate(impostor, report([stage('chaos', late)]))).toEqual([
    '`two-leaders` is caught only after 50 % of all random runs: make such cases likelier, or write a test for it',
  ]);
  expect(checkDetectionRate(impostor, report([stage('chaos', { ...late, three: after(100) })]))).toEqual([]);
  expect(checkDetectionRate(impostor, report([stage('chaos', { ...late, scripted: 'failed' })]))).toEqual([]);
});
