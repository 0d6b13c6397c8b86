import { expect, test } from 'vitest';
import {
  blueGreen,
  canary,
  knobs,
  rolling,
  servers,
  type Release,
  type ServerSpan,
  type State,
} from './model.ts';

const initial: State = { noticedMin: 10, share: 1, watchMin: 10 };

test('in ten minutes, a 1 % canary fails 24 requests, and a blue-green switch 2,400', () => {
  expect(canary(initial)).toMatchObject({
    rollbackMin: 0,
    failures: expect.closeTo(24),
    peakShare: 0.01,
    exposureMin: 10,
  });
  expect(canary(initial).fleet).toHaveLength(11);
  expect(blueGreen(initial)).toMatchObject({
    rollbackMin: 0,
    failures: 2_400,
    peakShare: 1,
    exposureMin: 10,
  });
  expect(blueGreen(initial).fleet).toHaveLength(20);
});

test('a rolling upgrade stopped at its fifth server rolls back in five steps', () => {
  // The new version's traffic in ninths: 1, 2 and 3 for three minutes each and 4 for one, then 4, 3, 2, 1 and
  // 0 for three each.
  const ninths = 3 * (1 + 2 + 3) + 4 + 3 * (4 + 3 + 2 + 1);
  const { failures, rollbackMin, fleet, peakShare, exposureMin } = rolling(initial);
  expect(failures).toBeCloseTo((ninths / 9) * 240);
  expect(peakShare).toBeCloseTo(4 / 9);
  expect(exposureMin).toBe(22);
  expect(rollbackMin).toBe(15);
  expect(fleet).toHaveLength(10);
});

test('if the canary is watched too briefly, the faulty version reaches the other servers', () => {
  expect(canary({ ...initial, noticedMin: 20 }).failures).toBeCloseTo(840, -1);
  const short = { ...initial, noticedMin: 60 };
  expect(canary(short).rollbackMin).toBe(30);
  expect(canary(short).failures).toBeGreaterThan(0.6 * blueGreen(short).failures);
  expect(canary({ ...short, watchMin: 60 }).failures).toBeCloseTo(144);
});

test('failures match a second-by-second count at both ends of every slider', () => {
  const ends = (steps: readonly number[]) => [steps[0] ?? 0, steps.at(-1) ?? 0];
  for (const noticedMin of [...ends(knobs.noticedMin.steps), 10])
    for (const share of ends(knobs.share.steps))
      for (const watchMin of ends(knobs.watchMin.steps)) {
        const state = { noticedMin, share, watchMin };
        expect(rolling(state).failures / countFailuresBySecond(rolling(state), state, 0)).toBeCloseTo(1, 3);
        expect(canary(state).failures / countFailuresBySecond(canary(state), state, share)).toBeCloseTo(1, 3);
      }
});

/** Samples the ten regular servers once per second, and adds the canary's share separately. */
function countFailuresBySecond(
  { fleet, rollbackMin }: Release,
  { noticedMin }: State,
  share: number,
): number {
  const versionAt = (spans: ServerSpan[], minute: number) =>
    spans.find(({ from, to }) => from <= minute && minute < to)?.runs;
  let failures = 0;
  for (let second = 0; second < (noticedMin + rollbackMin) * 60; second += 1) {
    const minute = (second + 0.5) / 60;
    const inUse = fleet
      .slice(-servers)
      .map((spans) => versionAt(spans, minute))
      .filter(Boolean);
    const onNew = inUse.filter((version) => version === 'new').length / inUse.length;
    const toCanary = minute < noticedMin ? share / 100 : 0;
    failures += 1_000 * (toCanary + (1 - toCanary) * onNew) * 0.004;
  }
  return failures;
}
