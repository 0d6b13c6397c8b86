import { expect, it } from 'vitest';
import { story } from 'lockstep/kit';
import { histories } from './histories';
import { expectTransactionsReleased, open } from './open';
import { schedule } from './schedule';

it(
  'keeps only the newest version when no transaction is open',
  schedule(
    'Without collection, a counter that changes every millisecond leaves 86 million versions a day.',
    'T1 put a 11, T1 commit, T2 put a 12, T2 commit, collect, T3 get a, T3 get b',
  ),
);

it(
  'keeps what the oldest open transaction can read',
  schedule(
    'The version that a snapshot reads may be much older than the snapshot, and a transaction may not have read anything yet.',
    `T1 begin, T2 put a 11, T2 commit, T3 begin, collect, T1 get a, T1 get b, T3 get a`,
  ),
);

it(
  'collects up to the horizon while a transaction is open',
  schedule(
    'On a busy store, some transaction is always open.',
    'T1 put a 11, T1 commit, T2 begin, T3 put a 12, T3 commit, collect, T2 get a',
  ),
);

for (const [event, steps] of [
  ['a read-only commit', 'T1 commit'],
  ['an abort', 'T1 put b 21, T1 abort'],
  ['a failed commit', 'T1 put a 12, T1 commit'],
])
  it(
    `moves the horizon after ${event}`,
    schedule(
      'One transaction that is never released stops collection for good.',
      `T1 get a, T2 put a 11, T2 commit, ${steps}, collect`,
    ),
  );

it(
  'keeps a snapshot until all transactions that share it have ended',
  schedule(
    'Transactions can have the same snapshot, and an `abort` after the end must not release it a second time.',
    `T1 begin, T2 put a 12, T3 put a 11, T3 commit, T3 abort, collect, T1 get a
     T2 commit, T2 abort, T2 abort, collect, T1 get a`,
  ),
);

it(
  'removes a deleted key completely, once nobody can read it',
  schedule(
    'A queue deletes every key that it writes, so tombstones that stay would fill the table.',
    'T1 begin, T2 delete a, T2 delete c, T2 commit, collect, T1 get a, T3 get a, T1 commit, collect, T3 scan a z',
  ),
);

it(
  'never revives a deleted value, even halfway through',
  schedule(
    'Without its tombstone, an older version is the newest one again.',
    'T1 put a 11, T1 commit, T2 delete a, T2 put b 21, T2 commit, collect / T3 get a / T3 get b',
  ),
);

it(
  'still finds a conflict after collection',
  schedule(
    'A version that no snapshot can read may be the only evidence that a key was written.',
    'T1 put c 31, T2 put c 30, T2 commit, T3 delete c, T3 commit, collect, T1 commit',
  ),
);

it(
  'changes no result in random schedules',
  histories('Collection runs in the background, at any moment.', 'get put put delete scan collect', 120),
);

it(
  'forgets transactions that have ended',
  { tags: ['edge'] },
  story('A server runs millions of transactions between restarts.', (s) =>
    expectTransactionsReleased(s, 'snapshot'),
  ),
);

it(
  'keeps an old snapshot through collections during 300 commits',
  story('A backup reads one snapshot for hours, while newer transactions come and go.', (s) => {
    const { store, begin, write } = open(s);
    for (let count = 1; count <= 3; count++) write(`setup${count}`, ['a', 'old']);
    const backup = begin('backup');
    for (let count = 1; count <= 300; count++) {
      write(`writer${count}`, ['a', String(count)]);
      if (count % 10 !== 0) continue;
      const reader = begin(`reader${count}`);
      store.collect();
      expect(backup.get('a')).toBe('old');
      reader.abort();
    }
  }),
);

it(
  'treats an empty key or value like any other',
  schedule(
    'An empty value is not a tombstone, and an empty key is not the end of the table.',
    "T1 put '' 30, T1 put a '', T1 commit, T2 put '' 31, T2 commit, collect, T3 get a, T3 get ''",
  ),
);
