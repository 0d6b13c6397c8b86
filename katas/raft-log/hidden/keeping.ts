import { expect, it } from 'vitest';
import { append, ask, confirmed, logOf, START, write } from './entries';
import { inLab, type Lab } from './lab';

it(
  'still has its log after a crash',
  inLab(
    'The leader counts on every entry that was confirmed. Forgotten by two, it is lost for all.',
    (newLab) => {
      const lab = newLab();
      lab.hear('n2', append(2, START, [1, 1, 2]));
      lab.crash();
      expect(lab.log).toEqual(logOf(1, 1, 2));
      expect(lab.hear('n2', append(2, [3, 2], [2]))).toEqual(confirmed(2, 4));
      lab.hear('n3', append(3, [1, 1], [3]));
      lab.crash();
      lab.crash();
      expect(lab.log).toEqual(logOf(1, 3));
      lab.hear('n2', ask(9, 9, 1));
      expect(lab.peer('n2').heard.at(-1)).toMatchObject({ type: 'vote', granted: false });
    },
  ),
);

it(
  'comes back with an empty log if it crashes before it has heard anything',
  inLab('The first crash may come before the first entry: an empty disk is no error.', (newLab) => {
    const lab = newLab();
    lab.crash();
    expect(lab.log).toEqual([]);
    expect(lab.hear('n2', append(1, START, [1]))).toEqual(confirmed(1, 1));
  }),
);

/** What n1 has confirmed and nobody has taken back must be in its log, wherever the crash struck. */
const appends = [
  append(1, START, [1, 1]),
  append(1, [2, 1], [1]),
  append(3, [1, 1], [3, 3]),
  append(3, [3, 3], [3]),
];

const expectKept = (lab: Lab): void => {
  let promised: readonly number[] = [];
  for (const message of appends) {
    const answer = lab.hear('n2', message);
    const terms = message.entries.map(({ term }) => term);
    const now = lab.node as Lab['node'] | undefined;
    if (answer?.success) promised = [...promised.slice(0, message.prevIndex), ...terms];
    if (lab.hasCrashed || now === undefined) break;
  }
  lab.wait(2);
  const terms = lab.log.map(({ term }) => term);
  const isReplaced = terms.includes(3) && !promised.includes(3);
  const expected = isReplaced ? promised.slice(0, 1) : promised;
  expect(terms.slice(0, expected.length), 'the terms of the entries that it has confirmed').toEqual(expected);
};

it(
  'has on disk what it confirms, wherever a crash strikes',
  inLab(
    'Power fails between any two instructions. An entry that is confirmed and then lost is one that the leader counts on.',
    (newLab) => {
      for (const kept of [0, 1, 2])
        for (let after = 1, crashes = true; crashes && after <= 40; after++) {
          const lab = newLab();
          lab.doom({ after, kept });
          expectKept(lab);
          crashes = lab.hasCrashed;
        }
    },
  ),
);

it(
  'writes nothing for a message that brings nothing new',
  inLab(
    'A heartbeat comes twenty times a second. To make a write durable takes a millisecond or more.',
    (newLab) => {
      const lab = newLab();
      lab.hear('n2', append(2, START, [1, 2]));
      const before = lab.writes;
      for (let n = 0; n < 5; n++) {
        lab.hear('n2', append(2, [2, 2]));
        lab.hear('n2', append(2, START, [1, 2]));
        lab.hear('n2', append(2, [1, 1], [2]));
        lab.hear('n2', append(2, [7, 2], [2]));
      }
      expect(lab.writes, 'writes and syncs after 20 more messages').toBe(before);
    },
  ),
);

it(
  'replaces an entry of another term even if it holds the same request, also on disk',
  inLab(
    'A client retried with the next leader. The two entries differ only in their terms, and elections compare terms.',
    (newLab) => {
      for (const request of [write('ann', 1, 'a'), null]) {
        const lab = newLab();
        lab.hear('n2', append(1, START, [{ term: 1, request }]));
        expect(lab.hear('n3', append(2, START, [{ term: 2, request }]))).toEqual(confirmed(2, 1));
        expect(lab.log).toEqual([{ term: 2, request }]);
        lab.crash();
        expect(lab.log, 'the log after a crash').toEqual([{ term: 2, request }]);
      }
    },
  ),
);
