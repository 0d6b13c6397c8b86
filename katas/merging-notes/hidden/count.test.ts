import { expect, it } from 'vitest';
import { fc, story } from 'lockstep/kit';
import { Counter } from './merging-notes';
import { keepsTheRulesOfMerging } from './merging';
import { phones, refusal, same, sent, similarTexts } from './phones';
import { wander } from './wandering';

it(
  'begins at 0 and adds up what it is given',
  story('Before it can be shared, it has to count.', (s) => {
    const { ann } = phones(s, Counter, 'ann');
    expect(ann.value).toBe(0);
    ann.add(2);
    ann.add(3);
    ann.add(0);
    expect(ann.value).toBe(5);
    ann.add(-7);
    expect(ann.value).toBe(-2);
  }),
);

it(
  'adds up what two have counted without knowledge of each other',
  story('Ann has counted 2 and Bob 3. The greater number is 3, and there were 5.', (s) => {
    const { ann, bob, merge } = phones(s, Counter, 'ann', 'bob');
    ann.add(2);
    bob.add(3);
    merge('ann', 'bob');
    merge('bob', 'ann');
    expect(ann.value).toBe(5);
    expect(bob.value).toBe(5);
  }),
);

it(
  'adds up the counts of replicas whose names are almost the same',
  story('Two replicas that are taken for one share a count, and only the greater one survives.', (s) => {
    const all = new Counter('all');
    for (const [before, name] of similarTexts.entries()) {
      s.say(`‘${name}’ adds 1, and another replica merges its state`);
      const counter = new Counter(name);
      counter.add(1);
      all.merge(sent(counter.state()));
      expect(all.value).toBe(before + 1);
    }
  }),
);

it(
  'merges counts beyond 32 bits exactly',
  story('A counter of bytes passes 2 ** 32 within a day. Its last digit still counts.', (s) => {
    const { ann, bob, merge } = phones(s, Counter, 'ann', 'bob');
    ann.add(2 ** 52 + 3);
    ann.add(-(2 ** 40) - 1);
    merge('bob', 'ann');
    expect(bob.value).toBe(2 ** 52 - 2 ** 40 + 2);
  }),
);

it(
  'counts nothing twice when two go on merging each other',
  story('Phones that lie side by side merge every few seconds, whether anything is new or not.', (s) => {
    const { ann, bob, merge } = phones(s, Counter, 'ann', 'bob');
    ann.add(2);
    for (let i = 0; i < 3; i++) {
      merge('bob', 'ann');
      merge('ann', 'bob');
    }
    expect(ann.value).toBe(2);
    expect(bob.value).toBe(2);
  }),
);

it(
  'sees what was taken away after it was added',
  story(
    'A total that falls is newer, not smaller: whoever takes the greatest never sees water drunk.',
    (s) => {
      const { ann, bob, merge } = phones(s, Counter, 'ann', 'bob');
      ann.add(10);
      merge('bob', 'ann');
      ann.add(-4);
      merge('bob', 'ann');
      expect(bob.value).toBe(6);
      bob.add(-3);
      bob.add(1);
      merge('ann', 'bob');
      expect(ann.value).toBe(4);
    },
  ),
);

it(
  'refuses with a RangeError what is no safe integer, and counts none of it',
  story('0.1 + 0.2 + 0.3 is another number than 0.3 + 0.2 + 0.1: replicas would differ for ever.', (s) => {
    const { ann, bob, merge } = phones(s, Counter, 'ann', 'bob');
    ann.add(1);
    for (const n of [0.5, -0.5, NaN, Infinity, -Infinity, 2 ** 53, -(2 ** 53)]) {
      expect(refusal(() => ann.add(n), n)).toBe('RangeError');
      expect(ann.value).toBe(1);
    }
    merge('bob', 'ann');
    expect(bob.value).toBe(1);
  }),
);

keepsTheRulesOfMerging<Counter>({
  what: 'a counter',
  Class: Counter,
  edit: (counter, i) => counter.add(i % 2 === 0 ? i + 1 : -3 * i),
  show: (counter) => counter.value,
  after: (count) =>
    Array.from({ length: count }, (_, i) => (i % 2 === 0 ? i + 1 : -3 * i)).reduce((a, b) => a + b, 0),
});

it(
  'any three replicas count what they have seen, however they meet',
  wander(
    {
      Class: Counter,
      edits: fc.integer({ min: -5, max: 9 }),
      make: (counter, n) => (counter.add(n), n),
      show: (counter) => counter.value,
      judge: () => (shown: number, seen) => {
        const sum = [...seen].reduce((total, { deed }) => total + deed, 0);
        if (!same(shown, sum)) expect(shown).toBe(sum);
      },
    },
    {
      why: 'Nobody plans who meets whom. The sum may depend on what was added, and on nothing else.',
      seed: 1,
      runs: 100,
    },
  ),
);
