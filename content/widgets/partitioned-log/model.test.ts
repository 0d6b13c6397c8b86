import { expect, test } from 'vitest';
import {
  batchSize,
  crash,
  knobs,
  partitionLength,
  partitionCount,
  simulateGroup,
  countByStatus,
  type State,
} from './model.ts';

const end = Math.max(...knobs.at.steps);
const stateOf = (state: Partial<State>): State => ({ consumers: 2, commit: 'after', at: end, ...state });
const countsFor = (state: Partial<State>) => {
  const whole = stateOf(state);
  return countByStatus(simulateGroup(whole), whole.at);
};

/** The number of messages that consumer 1 processed from its last batch before crashing. */
const processed = crash.at % batchSize;

test.each([2, 3, 4, 5, 6])(
  'with %i consumers, a crash duplicates uncommitted messages or loses those committed too early',
  (consumers) => {
    const all = partitionLength * partitionCount;
    expect(countsFor({ consumers })).toEqual({
      unread: 0,
      once: all - processed,
      open: 0,
      twice: processed,
      lost: 0,
    });
    const early = {
      unread: 0,
      once: all - (batchSize - processed),
      open: 0,
      twice: 0,
      lost: batchSize - processed,
    };
    expect(countsFor({ consumers, commit: 'before' })).toEqual(early);
  },
);

test('when the only consumer crashes, the rest of the log stays unread', () => {
  expect(countsFor({ consumers: 1 })).toEqual({ unread: 26, once: 4, open: 2, twice: 0, lost: 0 });
});

test('each partition has one owner, and a fifth consumer is idle until another crashes', () => {
  const owners = (at: number) => simulateGroup(stateOf({ consumers: 5, at })).map(({ owner }) => owner);
  expect(owners(crash.at)).toEqual([1, 2, 3, 4]);
  expect(owners(crash.at + crash.detectedAfter + 1)).toEqual([5, 2, 3, 4]);
});

test('before the crash, each active consumer reads one message per second', () => {
  for (const consumers of [1, 2, 3, 4, 5, 6])
    for (let at = 0; at <= crash.at; at += 1) {
      const { unread } = countsFor({ consumers, at });
      expect(unread).toBe(partitionLength * partitionCount - at * Math.min(consumers, partitionCount));
    }
});
