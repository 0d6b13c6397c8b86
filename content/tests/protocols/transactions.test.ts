import { expect, test } from 'vitest';
import { outputsOf, programOf, testClaims } from './every-order.ts';

test.each([
  ['delete first', 144],
  ['delete after', 24],
  ['lease', 0],
])('cache-aside with %s leaves a stale price in %i interleavings', (mode, count) => {
  const program = programOf('caching/update-strategies', [["= 'set';", `= '${mode}';`]]);
  expect(outputsOf(program)).toEqual([`${count} of 210 interleavings leave a stale price`]);
});

testClaims([
  {
    claim: 'a snapshot adds up wherever the transfer commits',
    lesson: 'consistency/mvcc',
    anyOrder: [
      [
        /const (snapshot = .*?);.*\nconst (ana = .*);\n(commit.*?);.*\nconst (ben = .*);\n.*/,
        `let snapshot, ana, ben;
        for (const step of interleave([() => $1, ...shuffle([() => $2, () => $4])], [() => $3])) step();
        console.log(ana + ben);`,
      ],
    ],
    lastLine: '200',
  },
  {
    claim: 'an undo log keeps the total after a crash at any step',
    lesson: 'consistency/all-or-nothing',
    anyOrder: [
      ["['Ana', 'Ben'] as const", "shuffle(['Ana', 'Ben'])"],
      [/for \(let steps[^]*/, 'console.log(afterCrash(pick([0, 1, 2, 3, 4, 5])));'],
    ],
    lastLine: '500',
  },
  {
    claim: 'a lock prevents the lost update',
    lesson: 'concurrency/races',
    anyOrder: [[/for \(const \[result[^]*/, 'console.log(Object.keys(results));']],
    lastLine: 'paid 80, balance 20',
  },
  {
    claim: 'sorted locks let all transfers finish after any first six steps',
    lesson: 'concurrency/deadlock',
    anyOrder: [
      ['const transfer of running', 'const transfer of round < 6 ? [pick([...running])] : running'],
      ['round < 12', 'round < 18'],
      [/$/, 'console.log(running.size);'],
    ],
    lastLine: '0',
  },
]);
