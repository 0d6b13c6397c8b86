import { expect, test } from 'vitest';
import { outputsOf, programOf, switchOff, testClaims, type Edit } from './every-order.ts';

test('Paxos chooses one value, however the phases of three ballots interleave', () => {
  const anyOrder: Edit[] = [
    ['function propose', 'function* propose'],
    ['// Phase 2', 'yield; //'],
    [
      /propose\(1, [^]*/,
      `const majorities = [[1, 2], [1, 3], [2, 3], [1, 2, 3]];
      const ballots = ['Ada', 'Ben', 'Cem'].map((name, at) => propose(at + 1, name, pick(majorities)));
      for (const ballot of interleave(...ballots.map((one) => [one, one]))) ballot.next();`,
    ],
  ];
  const valueCounts = (edits: Edit[]) =>
    new Set(
      outputsOf(programOf('consensus/paxos', edits)).map(
        (output) => new Set(output.match(/\w+ is chosen/g)).size,
      ),
    );
  expect(valueCounts(anyOrder)).toEqual(new Set([1]));
  expect(valueCounts([switchOff, ...anyOrder])).toContain(2);
});

test('a majority vote never has two winners', () => {
  const program = programOf('consensus/coordination-services', [
    ['quorum = 1', 'quorum = 2'],
    ['random(1)', '{ shuffle, chance: () => pick([false, true]) }'],
    [/const races[^]*/, 'console.log(race());'],
  ]);
  expect(outputsOf(program)).toEqual(['0', '1']);
});

testClaims([
  {
    claim: 'AppendEntries keeps log matching under any three further messages',
    lesson: 'consensus/raft-log',
    anyOrder: [
      [/for \(let index.*/, 'for (let index of [3, ...[1, 2, 3].map(() => pick([1, 2, 3]))]) {'],
      [
        /console.log\('leader:[^]*/,
        `const last = follower.findLastIndex((one, at) => one.term === leader[at].term);
        console.log(follower.slice(0, last).every((one, at) => one.buyer === leader[at].buyer));`,
      ],
    ],
    lastLine: 'true',
  },
  {
    claim: 'a shard that comes back is installed from the right transfer',
    lesson: 'partitioning/moving-a-shard',
    index: 1,
    anyOrder: [
      ['receive(first);\nreceive(second);', 'shuffle([first, first, second, second]).forEach(receive);'],
    ],
    lastLine: "g2 serves 'abc'",
  },
  {
    claim: 'a frozen shard loses no write to any key',
    lesson: 'partitioning/moving-a-shard',
    anyOrder: [
      [/100_000/g, '3'],
      ['random(1)', '{ int: () => pick([0, 1, 2]) }'],
      [', delayed: ${waiting.length}', ''],
    ],
    lastLine: 'lost: 0',
  },
]);
