import { expect, it } from 'vitest';
import { lookalikes, story } from 'lockstep/kit';
import { histories } from './histories';
import { open } from './open';
import { schedule } from './schedule';

it(
  'deletes a key for later snapshots only',
  schedule(
    'A reader that began before the delete still needs the value, and a later one must stop at the tombstone.',
    'T1 begin, T2 delete a, T2 get a, T1 get a, T2 commit, T1 get a, T3 get a, T3 put a 11, T3 get a, T3 commit',
  ),
);

it(
  'lets a delete conflict like any other write',
  schedule(
    'An update must not bring back a record that was deleted in the meantime, nor the reverse.',
    'T1 get a, T2 get b, T3 delete a, T3 put b 21, T3 commit, T1 put a 11, T1 commit, T2 delete b, T2 commit',
  ),
);

it(
  'treats the delete of a missing key as a write',
  schedule(
    'A transaction that deletes a key relies on the key being absent afterwards.',
    'T1 delete c, T2 put d 40, T3 put c 30, T3 delete d, T3 commit, T1 commit, T2 commit',
  ),
);

it(
  'treats the delete of a deleted key as a write',
  schedule(
    'The old tombstone is in the other transaction’s snapshot, so only a new one shows the conflict.',
    'T1 delete a, T1 commit, T2 put a 11, T3 delete a, T3 commit, T2 commit',
  ),
);

it(
  'scans from the first key up to, but not including, the second',
  schedule(
    'Adjacent ranges must not overlap, whether a key is committed or the transaction’s own.',
    `T1 scan a b, T1 scan b z, T1 scan a a, T1 put c 30, T1 put d 40, T1 put e 50, T1 scan d e, T1 scan '' ''`,
  ),
);

it(
  'merges its own writes into a scan, in order',
  schedule(
    'A scan must agree with `get`, and a client that pages through it relies on the order.',
    `T1 put ab 15, T1 put B 5, T1 put 9 9, T1 put 10 '', T1 put b 21, T1 delete a, T1 scan '' z
   T1 commit, T2 scan '' z`,
  ),
);

it(
  'prevents phantoms (PMP)',
  schedule(
    'A report that counts rows and then lists them must find the same rows both times.',
    'T1 scan a z, T2 put c 30, T2 delete a, T1 scan a z, T2 commit, T1 scan a z, T1 commit, T3 scan a z',
  ),
);

it(
  'scans the table, not a copy',
  story('A second copy of the data would not fit in RAM, and could not be collected.', (s) => {
    const { disk, begin, write } = open(s);
    write('t0', ['a', '10']);
    s.say('the test changes the value in the table to 10!, to see where reads come from');
    disk.rows = disk.rows.map((row) => ({ ...row, value: '10!' }));
    expect(begin('t1').scan('a', 'z')).toEqual([['a', '10!']]);
  }),
);

it(
  'gives snapshot isolation in random schedules with scans and deletes',
  histories('The guarantees must hold in every interleaving.', 'get put put delete scan', 100),
);

it(
  'rejects a scan or delete once a transaction has ended',
  { tags: ['edge'] },
  story(
    'After the end, a delete would be lost without a sign, and the snapshot may have been collected.',
    (s) => {
      const t1 = open(s).begin('t1');
      t1.commit();
      expect(() => t1.scan('a', 'z'), '`scan` after the end').toThrow();
      expect(() => t1.delete('a'), '`delete` after the end').toThrow();
    },
  ),
);

it(
  'keeps similar and unusual keys apart',
  { tags: ['edge'] },
  story('Users choose the keys.', (s) => {
    const { begin } = open(s);
    const entries = ['', ...lookalikes].sort().map((key, index) => [key, String(index)]);
    const t1 = begin('t1');
    for (const [key, value] of entries.toReversed()) {
      expect(t1.get(key)).toBe(undefined);
      t1.put(key, value);
    }
    expect(t1.scan('', '\uFFFF')).toEqual(entries);
    t1.commit();
    expect(begin('t2').scan('', '\uFFFF')).toEqual(entries);
  }),
);

it(
  'compares the bounds of a scan as < does',
  schedule(
    'The table orders keys by code unit. A key must be in the same ranges before and after its commit.',
    `T1 put Z 30, T1 put é 40, T1 put 10 50, T1 scan a z, T1 scan B a, T1 scan 1 9, T1 commit
     T2 scan a z, T2 scan B a, T2 scan 1 9`,
  ),
);
