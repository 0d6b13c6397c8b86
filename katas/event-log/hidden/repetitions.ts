import { expect, it } from 'vitest';
import { lookalikes, story } from 'lockstep/kit';
import { all, Machine, values } from './machine';

it(
  'gives the first answer again when a producer repeats its last record, and appends nothing',
  story(
    'The answer was lost on the way, so the producer sends again. It cannot know that the record is there.',
    (s) => {
      const { log } = new Machine(s, { partitions: 3 });
      const record = { value: 'pay 100', producer: 'till 1', number: 1 };
      const place = log.append(record);
      for (const value of ['x', 'y']) log.append({ value });
      expect(log.append(record)).toEqual(place);
      expect([0, 1, 2].flatMap((partition) => values(log, partition)).toSorted()).toEqual([
        'pay 100',
        'x',
        'y',
      ]);
    },
  ),
);

it(
  'does so after a loss of power, too, and for a record that lies in another partition than the next',
  story(
    'When is an answer lost? When the power fails. Who forgets its producers then, forgets them too soon.',
    (s) => {
      const machine = new Machine(s, { partitions: 3 });
      const send = (number: number, key: string) =>
        machine.log.append({ key, value: `${number}`, producer: 'till 1', number });
      const places = [...'abcdef'].map((key, i) => send(i + 1, key));
      machine.losePower();
      expect(send(6, 'f')).toEqual(places[5]);
      expect(() => send(5, 'e')).toThrow(RangeError);
      expect(send(7, 'a')).toEqual({
        partition: places[0]?.partition,
        offset: values(machine.log, places[0]?.partition).length - 1,
      });
    },
  ),
);

it(
  'refuses a number that leaves one out, or is long past, with a RangeError, and appends nothing',
  story(
    'A gap means that a record was lost before it got here. Taken silently, nobody will ever look for it.',
    (s) => {
      const { log } = new Machine(s);
      const send = (number: number) => log.append({ value: `${number}`, producer: 'till 1', number });
      expect(() => send(2)).toThrow(RangeError);
      expect(() => send(0)).toThrow(RangeError);
      for (const number of [1, 2, 3]) send(number);
      for (const number of [5, 1, 2, 0, -1, 3.5])
        expect(() => send(number), `number ${number}`).toThrow(RangeError);
      expect(send(4).offset).toBe(3);
      expect(values(log)).toEqual(['1', '2', '3', '4']);
    },
  ),
);

it(
  'counts each producer by itself, and those without a name not at all',
  story('Every till begins with 1.', (s) => {
    const { log } = new Machine(s);
    expect(log.append({ value: 'a', producer: 'till 1', number: 1 }).offset).toBe(0);
    expect(log.append({ value: 'b', producer: 'till 2', number: 1 }).offset).toBe(1);
    expect(log.append({ value: 'b' }).offset).toBe(2);
    expect(log.append({ value: 'b' }).offset).toBe(3);
    expect(log.append({ value: 'c', producer: '', number: 1 }).offset).toBe(4);
    expect(log.append({ value: 'c', producer: '', number: 1 }).offset).toBe(4);
    expect(log.append({ value: 'd', producer: 'till 1', number: 2 }).offset).toBe(5);
    expect(all(log)).toHaveLength(6);
  }),
);

it(
  'repeats the answer as it gave it, whatever the producer has done to it',
  story('The answer belongs to the caller. The log needs a copy of its own.', (s) => {
    const { log } = new Machine(s);
    for (let i = 0; i < 3; i++) {
      const place = log.append({ value: 'a', producer: 'till 1', number: 1 });
      expect(place).toEqual({ partition: 0, offset: 0 });
      s.say('the producer sets the offset of this answer to 99');
      place.offset = 99;
    }
  }),
);

it(
  'keeps producers with similar names apart, and their texts unchanged, across restarts',
  story('If two producers become one, the first record of the second is dropped as a duplicate.', (s) => {
    const machine = new Machine(s);
    const sendAll = (): void => {
      for (const [offset, name] of lookalikes.entries())
        expect(machine.log.append({ key: name, value: name, producer: name, number: 1 }).offset).toBe(offset);
    };
    sendAll();
    // Twice, because opening a log may rewrite its files.
    machine.losePower();
    machine.losePower();
    sendAll();
    expect(all(machine.log).map(({ key, value }) => [key, value])).toEqual(
      lookalikes.map((name) => [name, name]),
    );
  }),
);

it(
  'appends an identical record when it has the next sequence number',
  story('Two payments of the same amount are two payments. Only the number identifies a retry.', (s) => {
    const machine = new Machine(s);
    const send = (number: number) => machine.log.append({ key: 'k', value: 'pay 5', producer: 'p', number });
    expect([send(1).offset, send(2).offset, send(2).offset]).toEqual([0, 1, 1]);
    machine.losePower();
    expect([send(2).offset, send(3).offset]).toEqual([1, 2]);
  }),
);
