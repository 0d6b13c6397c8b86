import { expect, test } from 'vitest';
import { lastLinesOf, outputsOf, programOf, switchOn, testClaims, type Edit } from './every-order.ts';

test.each(['dual', 'log'])(
  'with %s writes, some order leaves the index different from the database',
  (mode) => {
    const program = programOf('dataflow/source-of-truth', [
      ["= 'dual';", `= '${mode}';`],
      ['random(1)', '{ int: () => pick([1, 5, 10]) }'],
      ['10_000', '1'],
    ]);
    expect(outputsOf(program).every((output) => output.endsWith(' 0 customers'))).toBe(false);
  },
);

test.each([
  ['POST', 3],
  ['PUT', 1],
  ['POST with a key', 1],
])('whichever messages are lost, %s creates at most %i orders', (method, most) => {
  const program = programOf('networks/http', [
    ["= 'POST';", `= '${method}';`],
    ['random(3)', '{ chance: () => pick([false, true]) }'],
    ['10_000', '1'],
  ]);
  const orders = lastLinesOf(program).map((line = '') => Number.parseInt(line, 10));
  expect(Math.max(...orders)).toBe(most);
});

test('a checkpoint counts each click once, wherever two crashes fall', () => {
  const anyCrashes: Edit[] = [
    ['1_000', '7'],
    ['% 100', '% 3'],
    ['random(4)', '{ int: () => (crashes < 2 ? pick([1, 2]) : 2) }'],
  ];
  expect(lastLinesOf(programOf('dataflow/streams', anyCrashes))).toContain('counted: 9 of 7');
  expect(lastLinesOf(programOf('dataflow/streams', [switchOn, ...anyCrashes]))).toEqual(['counted: 7 of 7']);
});

test('a workflow that records the clock finishes after a crash before any record', () => {
  const anyCrash: Edit = [
    'events.push(',
    "if (hour === 11 && pick([true, false])) throw new Error('crash'); events.push(",
  ];
  expect(lastLinesOf(programOf('dataflow/durable-execution', [switchOn, anyCrash]))).toEqual(['run email']);
  expect(lastLinesOf(programOf('dataflow/durable-execution', [anyCrash]))).toHaveLength(2);
});

testClaims([
  {
    claim: 'atomic deduplication credits once under any redeliveries and crashes',
    lesson: 'messaging/at-least-once',
    fix: ["= 'none'", "= 'atomic'"],
    anyOrder: [
      ['random(1)', '{ chance: () => pick([false, true]) }'],
      [
        /for \(let id[^]*/,
        `const acknowledged = interleave([1, 1], [2, 2]).filter(handle);
        console.log(credits === seen.size && acknowledged.every((id) => seen.has(id)));`,
      ],
    ],
    lastLine: 'true',
  },
  {
    claim: 'confirms and late acknowledgements lose no order',
    lesson: 'messaging/rabbitmq',
    fix: [/= false;/g, '= true;'],
    anyOrder: [
      ['random(1)', '{ chance: () => pick([false, true]) }'],
      ['100_000', '1'],
      [/$/, 'console.log(lost);'],
    ],
    lastLine: '0',
  },
]);
