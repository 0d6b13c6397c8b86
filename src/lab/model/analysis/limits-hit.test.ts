import { expect, test } from 'vitest';
import { clients, expectNear, run } from '../../engine/run-fixture.ts';

const always = { atMs: 0, forMs: 60_000 };
const blameOf = (...args: Parameters<typeof run>): string => run(...args).explanation.blame?.how ?? '';

test('the attempts of two layers multiply', () => {
  const retries = { tries: 3, backoffMs: 0 };
  const parts = {
    clients: clients({ to: 'app', ...retries }),
    app: { kind: 'service', ms: 0.1, calls: [{ to: 'bank', ...retries }] },
    bank: { kind: 'external', ms: 0.1, errors: 1 },
  };
  const runWith = (amplification: number) =>
    run(parts, { seconds: 2, objective: { errors: 1, amplification } });
  expectNear(runWith(8).parts.bank?.perSecond, 9 * runWith(8).offered, 1);
  expect(runWith(8).violations).toMatchObject([{ rule: 'amplification', part: 'bank' }]);
  expect(runWith(9.5).met).toBe(true);
});

test.each([
  [{ tries: 3, budget: 0.01 }, { errors: 0.2, ms: 1 }, 'The retry budget ran out'],
  [{ hedgeMs: 50, hedgeBudget: 0.01 }, { errors: 0, ms: 100 }, 'The hedging budget ran out'],
])('the blame names a budget that ran out: %o', (call, bank, text) => {
  const parts = { clients: clients({ to: 'bank', ...call }), bank: { kind: 'external', ...bank } };
  expect(blameOf(parts, { seconds: 5 })).toContain(text);
});

test.each([
  [3, 'its autoscaling maximum of 3 instances'],
  [30, 'leaves room for 1.7 times the traffic'],
])('the blame names the limit of autoscaling, with a maximum of %d', (maxInstances, text) => {
  const app = { kind: 'service', ms: 20, maxInstances, startupMs: 2_000 };
  const faults = [{ does: 'surge', times: 4, ...always, atMs: 3_000 }];
  const blame = blameOf({ clients: clients({ to: 'app' }), app }, { faults });
  expect(blame.replaceAll(/\s/g, ' ')).toContain(text);
});
