import { expect, test } from 'vitest';
import { batch, death, knobs, length, partitionCount, playGroup, tally, type State } from './model.ts';

const end = Math.max(...knobs.at.steps);
const stateOf = (state: Partial<State>): State => ({ consumers: 2, commit: 'after', at: end, ...state });
const told = (state: Partial<State>) => {
  const whole = stateOf(state);
  return tally(playGroup(whole), whole.at);
};

/** The number of messages that consumer 1 processed from its last batch before crashing. */
const begun = death.at % batch;

test.each([2, 3, 4, 5, 6])(
  'with %i consumers, a crash duplicates uncommitted messages or loses those committed too early',
  (consumers) => {
    const all = length * partitionCount;
    expect(told({ consumers })).toEqual({ unread: 0, once: all - begun, open: 0, twice: begun, lost: 0 });
    const early = { unread: 0, once: all - (batch - begun), open: 0, twice: 0, lost: batch - begun };
    expect(told({ consumers, commit: 'before' })).toEqual(early);
  },
);

test('when the only consumer crashes, the rest of the log stays unread', () => {
  expect(told({ consumers: 1 })).toEqual({ unread: 26, once: 4, open: 2, twice: 0, lost: 0 });
});

test('each partition has one owner, and a fifth consumer is idle until another crashes', () => {
  const owners = (at: number) => playGroup(stateOf({ consumers: 5, at })).map(({ owner }) => owner);
  expect(owners(death.at)).toEqual([1, 2, 3, 4]);
  expect(owners(death.at + death.noticedAfter + 1)).toEqual([5, 2, 3, 4]);
});

test('before the crash, each active consumer reads one message per second', () => {
  for (const consumers of [1, 2, 3, 4, 5, 6])
    for (let at = 0; at <= death.at; at += 1) {
      const { unread } = told({ consumers, at });
      expect(unread).toBe(length * partitionCount - at * Math.min(consumers, partitionCount));
    }
});
