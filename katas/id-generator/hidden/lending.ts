import { expect, it } from 'vitest';
import { story } from 'lockstep/kit';
import { lease, type Store } from './id-generator';
import { expectNoOverlap, openOffice, sinceStart } from './office';

it(
  'lends a free number from now on, for forMs',
  story('A machine that has just started wants to work, and not to wait.', async (s) => {
    const { time, get } = openOffice(s, { machines: 3, forMs: 1_000 });
    const first = sinceStart(await time.finish(get('a')));
    expect(first).toMatchObject({ from: 1, until: 1_001 });
    await time.pass(96);
    const second = sinceStart(await time.finish(get('b')));
    expect(second).toMatchObject({ from: 101, until: 1_101 });
    const numbers = [first.machine, second.machine];
    expect(new Set(numbers).size, 'different numbers').toBe(2);
    for (const machine of numbers) expect([0, 1, 2], 'the numbers that there are').toContain(machine);
  }),
);

it(
  'lends ten numbers to ten machines that ask at the same moment',
  story('After a power cut all machines start together.', async (s) => {
    const { time, get, leases } = openOffice(s, { machines: 10, forMs: 1_000 });
    await time.finish(Promise.all(Array.from({ length: 10 }, (_, i) => get(`m${i}`))));
    const numbers = leases.map(({ machine }) => machine).sort((a, b) => a - b);
    expect(numbers).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9]);
    expectNoOverlap(leases);
  }),
);

it(
  'lends the number that is free first, from that time on, if none is free',
  story(
    'The old holder may sleep, or have a slow clock. Until its lease is over, those times are its own.',
    async (s) => {
      const { time, get, leases } = openOffice(s, { machines: 2, forMs: 1_000 });
      const one = sinceStart(await time.finish(get('a')));
      const two = sinceStart(await time.finish(get('b')));
      expect(sinceStart(await time.finish(get('c')))).toEqual({
        machine: one.machine,
        from: 1_001,
        until: 2_001,
      });
      expect(sinceStart(await time.finish(get('d')))).toEqual({
        ...two,
        from: two.until,
        until: two.until + 1_000,
      });
      expectNoOverlap(leases);
    },
  ),
);

it(
  'lends a number again once its lease is over',
  story('Numbers are few. Those of machines that are gone come back by themselves.', async (s) => {
    const { time, get, leases } = openOffice(s, { machines: 1, forMs: 1_000 });
    await time.finish(get('a'));
    await time.pass(5_000);
    expect(sinceStart(await time.finish(get('b')))).toEqual({ machine: 0, from: 5_005, until: 6_005 });
    expectNoOverlap(leases);
  }),
);

it(
  'calls the store twice if nobody is faster, however many numbers there are',
  story(
    'Looking at each of 1,024 numbers in turn takes a second, and in that second it all changes.',
    async (s) => {
      const { time, get, store } = openOffice(s, { machines: 1_024, forMs: 1_000 });
      for (const calls of [2, 4, 6]) {
        await time.finish(get('a'));
        expect({ calls: store.calls() }).toEqual({ calls });
      }
    },
  ),
);

it(
  'goes by when leases end, if they are of different lengths',
  story('The number that was lent first need not be the first to be free.', async (s) => {
    const { time, get } = openOffice(s, { machines: 2, forMs: 1_000 });
    const long = sinceStart(await time.finish(get('a')));
    const short = sinceStart(await time.finish(get('b', 100)));
    expect(sinceStart(await time.finish(get('c', 5_000)))).toEqual({ ...short, from: 105, until: 5_105 });
    expect(sinceStart(await time.finish(get('d', 10)))).toEqual({ ...long, from: 1_001, until: 1_011 });
  }),
);

it(
  'tries again as often as it is overtaken',
  story('When a thousand machines start together, one of them is overtaken by all the others.', async (s) => {
    const settings = { machines: 2, forMs: 1_000 };
    const { time, store, get, leases } = openOffice(s, settings);
    s.say('a asks; between its reading and its writing b gets a lease, 1,024 times in a row');
    const client = store.client('a') as Store;
    const overtaken: Store = {
      get: (key) => time.finish(client.get(key)),
      compareAndSet: async (...args) => {
        if (leases.length < 1_024) await time.finish(get('b'));
        return time.finish(client.compareAndSet(...args));
      },
    };
    const last = await lease(overtaken, settings);
    expect(leases.length, 'times that a was overtaken').toBe(1_024);
    expectNoOverlap([...leases, last]);
  }),
);
