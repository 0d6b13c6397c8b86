import { expect, it } from 'vitest';
import { story } from 'lockstep/kit';
import { openServers } from './servers';
import { expectNoStretchTooFull, noting, type Passed } from './stretches';

/** An empty bucket is full again after a second. */
const rule = { limit: 10, perMs: 1_000, burst: 10 };

it(
  'does not write what it worked out before others were there',
  story(
    'A server sleeps between reading and writing, while its memory is cleaned up. What it has read is old when it wakes.',
    async (s) => {
      const slow = { kind: 'slow', client: 'a', at: 1, for: 2, by: 100 } as const;
      const { time, servers, take } = openServers(s, { ...rule, perMs: 86_400_000 }, { faults: [slow] });
      const [a] = servers;
      s.say('0 ms: take(ann, 4) on a, which hears the store’s answer 100 ms late');
      const late = a.take('ann', 4);
      await take('b', 'ann', 5);
      expect(await time.finish(late)).toMatchObject({ allowed: true, remaining: 1 });
      expect(await take('c', 'ann', 2)).toMatchObject({ allowed: false, remaining: 1 });
    },
  ),
);

it(
  'does not give a new bucket to a server that was held up until the old one had left the store',
  story(
    'It read that there is no such key, slept, and finds that there is none again. In between, a whole bucket was emptied.',
    async (s) => {
      for (const heldUpMs of [1_000, 1_500]) {
        const slow = { kind: 'slow', client: 'a', at: 1, for: 2, by: heldUpMs } as const;
        const { time, servers } = openServers(s, rule, { faults: [slow] });
        const [a, b, c] = servers;
        const passed: Passed[] = [];
        const ask = (name: string, server: typeof a) => {
          s.say(`${time.now()} ms: take('ann', 10) on ${name}`);
          return noting(time, passed, 10, () => server.take('ann', 10));
        };
        const late = ask('a, which hears the store’s first answer late', a);
        await time.finish(ask('b', b));
        await time.finish(late);
        await time.finish(ask('c', c));
        expectNoStretchTooFull(passed, rule);
      }
    },
  ),
);

it(
  'retries with the time of its new read, not with that of the first attempt',
  story('An old timestamp in the store makes the next server refill the same seconds again.', async (s) => {
    const slow = { kind: 'slow', client: 'a', at: 1, for: 2, by: 3_000 } as const;
    const { time, servers, take, pass } = openServers(
      s,
      { limit: 1, perMs: 1_000, burst: 5 },
      { faults: [slow] },
    );
    s.say("0 ms: take('ann', 1) on a, which receives the store’s first response 3,000 ms late");
    const late = servers[0].take('ann', 1);
    await pass(2_500);
    await take('b', 'ann', 4);
    expect(await time.finish(late)).toMatchObject({ allowed: true, remaining: 0 });
    expect(await take('c', 'ann')).toMatchObject({ allowed: false, remaining: 0 });
  }),
);
