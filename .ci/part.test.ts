import { expect, it } from 'vitest';
import { byName, parseShard, shardOf, shareOfDay } from './part.ts';

const names = ['a', 'b', 'c', 'd', 'e', 'f', 'g'];
const part = { name: 'proofs', commands: ['prove'], rotation: { days: 3, select: byName(names) } };

it.each([1, 2, 30])('checks every name once in the three days from day %i of a month', (first) => {
  const dates = [0, 1, 2].map((later) => new Date(Date.UTC(2026, 11, first + later)));
  const commands = dates.flatMap((date) => shareOfDay(part, date).commands);
  expect(
    commands
      .join()
      .match(/\b\w\b/g)
      ?.sort(),
  ).toEqual(names);
});

it('names a shard by the arguments that run it again', () => {
  expect(shardOf(part, { index: 2, count: 3 })).toMatchObject({
    name: 'proofs 2/3',
    commands: ['prove "b" "e"'],
  });
  expect(parseShard('2/3')).toEqual({ index: 2, count: 3 });
  expect(parseShard('katas/chat')).toBeUndefined();
});

it('rejects a shard that does not exist', () => {
  expect(() => parseShard('0/3')).toThrow('no shard 0/3');
  expect(() => parseShard('4/3')).toThrow('no shard 4/3');
  expect(() => shardOf(part, { index: 8, count: 8 })).toThrow('at most 7 shards');
});
