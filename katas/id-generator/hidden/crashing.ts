import { expect, it } from 'vitest';
import { everyCrash, print, story, type Fault, type RunCheck, type Story } from 'lockstep/kit';
import { clusterOf, keysIn, requestKeys, scheduleOf } from './server';

const duplicates = (keys: readonly unknown[]) => keys.filter((key, place) => keys.indexOf(key) !== place);

/** Requests keys while the server crashes as `faults` specify, and expects no key to repeat. */
const expectUnique = (s: Story, block: number, faults: readonly Fault[]) => {
  const keys = keysIn(requestKeys(s, block, 12, 10, faults));
  expect({ 'issued twice': duplicates(keys) }).toEqual({ 'issued twice': [] });
  return keys;
};

it(
  'does not repeat a key after a crash',
  story(
    'An issued key may already be on an invoice. Its block must be on disk before the client receives it.',
    (s) => {
      const keys = expectUnique(s, 4, [{ kind: 'crash', node: 'n1', at: 35, for: 1 }]);
      expect({ 'keys issued': keys.length }).toEqual({ 'keys issued': 12 });
    },
  ),
);

const noKeyTwice: RunCheck = (run) => {
  const [key] = duplicates(keysIn(run));
  if (key === undefined) return undefined;
  const [, culprit] = run.operations.filter(({ result }) => result === key);
  return {
    rule: 'unique keys',
    at: culprit?.returnedAt ?? run.schedule.until,
    culprit,
    message: `The key ${print(key)} was issued twice.`,
  };
};

for (const block of [1, 3]) {
  it(
    `never repeats a key, for a crash after any write, sync or reply, with blocks of ${block}`,
    everyCrash({
      why: 'Only a few crash points are dangerous, but a long-running server eventually hits all of them, also while it restarts.',
      cluster: clusterOf(block),
      schedules: [scheduleOf(block + 4)],
      downFor: 1,
      crashes: 2,
      check: noKeyTwice,
    }),
  );
}

it(
  'skips at most one block of keys per crash',
  { tags: ['edge'] },
  story('Skipped keys are gone. A server that restarts every night must not use them up.', (s) => {
    for (let after = 1; after <= 7; after++) {
      const midway = { after, within: 200 };
      const keys = expectUnique(s, 3, [
        { kind: 'crash', node: 'n1', at: 0, for: 1, midway, kept: 1 },
      ]) as number[];
      expect(Math.max(...keys) + 1 - keys.length, 'keys that were skipped').toBeLessThanOrEqual(3);
    }
  }),
);
