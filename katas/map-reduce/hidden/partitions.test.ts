import { expect, it } from 'vitest';
import { fc, property, story, type Story } from 'lockstep/kit';
import type { Job } from './job';
import { collect, lineLengths, partitionOf, sorted, wordCount } from './jobs';
import { mapTask, reduceTask } from './map-reduce';

const map = <V, R>(s: Story, job: Job<V, R>, split: string[], partitions: number) =>
  s
    .spy('mapTask', mapTask<V, R>)[0](job, split, partitions)
    .map(sorted);

it(
  'partitions pairs by the hash of their key',
  story('A key that is sent to two reduce tasks gets two partial results.', (s) => {
    expect(map(s, collect, ['b=1 a=2'], 2)).toEqual([[['a', '2']], [['b', '1']]]);
  }),
);

it(
  'returns empty partitions too',
  story('Each reduce task finds its input by position.', (s) => {
    expect(map(s, collect, ['b=1'], 2)).toEqual([[], [['b', '1']]]);
    expect(map(s, collect, [], 3)).toEqual([[], [], []]);
  }),
);

it(
  'emits every pair if there is no combiner',
  story('Most reduce functions give a wrong result when applied to their own output.', (s) => {
    expect(map(s, collect, ['a=2 a=1', 'a=1'], 1)).toEqual([collect.map('a=2 a=1 a=1')]);
  }),
);

it(
  'combines across the whole split',
  story('The shuffle is usually the bottleneck, and a split needs to send only one pair per key.', (s) => {
    expect(map(s, wordCount, ['a b a', 'a b'], 2)).toEqual([[['a', 3]], [['b', 2]]]);
  }),
);

it(
  'reduces each key once across all inputs',
  story('The values of a key arrive from every map task.', (s) => {
    const [reduce, calls] = s.spy('reduce', collect.reduce);
    const [run] = s.spy('reduceTask', reduceTask<string, string[]>);
    const expected = Object.entries({ a: ['2', '1'], c: ['3'] });
    const inputs = ['a=2 c=3', '', 'a=1'].map(collect.map);
    expect(sorted(run({ ...collect, reduce }, inputs))).toEqual(expected);
    expect(sorted(calls), 'the calls of reduce').toEqual(expected);
  }),
);

const keys = ['', 'a', 'A', 'b', 'é', 'constructor', '__proto__'];
const lines = fc.array(fc.array(fc.constantFrom(...keys), { maxLength: 4 }), { maxLength: 3 });

it(
  'gives the same result for any splits and partitions',
  property(
    {
      why: 'The result must not depend on the size of the cluster, or on whether a combiner ran.',
      seed: 1,
      runs: 60,
      of: fc.tuple(fc.array(lines, { maxLength: 3 }), fc.integer({ min: 1, max: 5 }), fc.boolean()),
    },
    ([input, partitions, hasCombiner], s) => {
      // Joining depends on the order of the values, and this reduce cannot replace the combiner.
      const job: Job<string, string> = {
        map: collect.map,
        reduce: (key, values) => `${key}: ${values.join()}`,
      };
      if (hasCombiner) job.combine = (_key, values) => values.join();
      s.say(
        `reduce returns the key and its joined values; ${hasCombiner ? 'combine joins values' : 'no combiner'}`,
      );
      let next = 0;
      const splits = input.map((split) =>
        split.map((line) => line.map((key) => `${key}=${next++}`).join(' ')),
      );
      const outputs = splits.map((split) => map(s, job, split, partitions));
      const pairs = splits.flat().flatMap(job.map);
      for (let partition = 0; partition < partitions; partition++) {
        const own = pairs.filter(([key]) => partitionOf(key, partitions) === partition);
        const valuesOf = (key: string) => own.filter((pair) => pair[0] === key).map((pair) => pair[1]);
        const expected = new Map(own.map(([key]) => [key, job.reduce(key, valuesOf(key))]));
        const results = s.spy('reduceTask', reduceTask<string, string>)[0](
          job,
          outputs.map((output) => output[partition]),
        );
        expect(sorted(results)).toEqual(sorted(expected));
      }
    },
  ),
);

it(
  'keeps empty lines and values of 0',
  story('Only the job knows what its data means. A balance of 0 is not a missing account.', (s) => {
    const [reduce] = s.spy('reduceTask', reduceTask<number, number>);
    s.say('map emits each line with its length; combine and reduce add up the lengths');
    expect(map(s, lineLengths, [''], 1), 'the partitions').toEqual([[['', 0]]]);
    expect(reduce(lineLengths, [[['a', 0]]])).toEqual([['a', 0]]);
  }),
);

it(
  'combines and reduces 1,200 values of one key',
  story('A cap on the values of a key makes the most common words look rare.', (s) => {
    const split = Array.from({ length: 1_200 }, () => 'the');
    s.say('count a word that occurs 1,200 times: first in one split, then once in each of 1,200 splits');
    expect(mapTask(wordCount, split, 1), 'the output of mapTask').toEqual([[['the', 1_200]]]);
    expect(reduceTask(wordCount, split.map(wordCount.map)), 'the output of reduceTask').toEqual([
      ['the', 1_200],
    ]);
  }),
);
