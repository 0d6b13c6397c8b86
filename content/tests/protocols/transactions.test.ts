import { expect, test } from 'vitest';
import { outputsOf, programOf, switchOff, testClaims, type Edit } from './every-order.ts';

test('a Percolator transfer keeps its total in every order, with a crash at any step', () => {
  const anyOrder: Edit = [
    /prepare\(zoe, 50\);[^]*/,
    `const prepares = shuffle([() => prepare(ada, 70), () => prepare(zoe, 50)]);
    const steps = [...prepares, () => commit(ada), () => isCommitted() && commit(zoe)];
    let audit = 0;
    const reads = shuffle([ada, zoe]).map((row) => () => (audit += read(row, 11)));
    for (const step of interleave(steps.slice(0, pick([0, 1, 2, 3, 4])), reads)) step();
    const [first, second] = shuffle([ada, zoe]);
    console.log(audit, read(first, 13) + read(second, 13));`,
  ];
  expect(outputsOf(programOf('stores/distributed-database', [anyOrder]))).toEqual(['120 120']);
  expect(outputsOf(programOf('stores/distributed-database', [switchOff, anyOrder]))).toContain('120 90');
});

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
