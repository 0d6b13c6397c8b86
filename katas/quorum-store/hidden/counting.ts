import { expect, it } from 'vitest';
import { alone, cut, down, slow, twice } from './faults';
import { get, inLab, put, status } from './lab';

it(
  'answers as soon as w owners have confirmed or r have answered, and never with fewer',
  inLab(
    'With one fewer, a read can miss a write. With one more, a single dead machine stops the store.',
    (newLab) => {
      for (const [r, w] of [
        [2, 3],
        [4, 1],
        [1, 4],
      ] as const)
        for (const up of [1, 2, 3, 4]) {
          const lab = newLab({ size: 5, n: 4, r, w });
          lab.begin(down(...lab.nodes.slice(0, 4 - up)));
          const [write, read] = lab.askAll('n4', [put('pen'), get()]);
          lab.wait(10);
          expect(status(write), `the put, with ${up} of the owners up`).toBe(
            up >= w ? 'ok: true' : 'no answer',
          );
          expect(status(read), `the get, with ${up} of the owners up`).toBe(
            up >= r ? 'ok: true' : 'no answer',
          );
        }
    },
  ),
);

it(
  'gives up on each request after its own 100 ms',
  inLab(
    'A client that hears nothing cannot try another owner. One that hears too soon gives up on what would have worked.',
    (newLab) => {
      const lab = newLab();
      lab.begin(alone('n1'));
      const write = lab.ask('n1', put('pen'));
      lab.wait(36);
      const read = lab.ask('n1', get());
      lab.wait(150);
      expect([write, read].map(status)).toEqual(['ok: false', 'ok: false']);
      const waited = [write, read].map((one) => Number(one?.returnedAt) - Number(one?.calledAt));
      expect(waited, 'the ms that each client waited').toEqual([100, 100]);
    },
  ),
);

it(
  'counts an answer that is slow, and ignores one that is too late',
  inLab(
    'Slow and dead look the same until the answer comes, and it may come when its request is long forgotten.',
    (newLab) => {
      for (const lag of [95, 120]) {
        const lab = newLab({ r: 3, w: 3 });
        const asked = lab.during(slow('n3', lag), () => lab.askAll('n1', [put('pen'), get()]));
        for (const one of asked) expect(status(one)).toBe(`ok: ${lag < 100}`);
      }
    },
  ),
);

it(
  'counts an owner once, however often its answer arrives',
  inLab('Two confirmations from one machine are still one disk.', (newLab) => {
    const lab = newLab({ r: 3, w: 3 });
    const asked = lab.during([...twice, ...down('n3')], () => lab.askAll('n1', [put('pen'), get()]));
    expect(asked.map(status)).toEqual(['ok: false', 'ok: false']);
    expect(lab.stored('n2')).toEqual(['pen']);
  }),
);

it(
  'does not count the answer to an earlier request, even from before a crash',
  inLab(
    'An old answer says nothing about a new request. A counter in memory begins again after a crash, and gives both one number.',
    (newLab) => {
      for (const crashes of [false, true]) {
        const lab = newLab();
        const { sent } = lab.traffic(() => lab.askAll('n1', [get(), put('lamp', 'another'), get()]), 10);
        if (crashes) lab.restart('n1');
        lab.begin(cut(['n1'], ['n2', 'n3']));
        const asked = lab.askAll('n1', [get(), put('pen'), get()]);
        lab.deliver(sent.filter(({ to }) => to === 'n1'));
        lab.wait(100);
        expect(asked.map(status)).toEqual(['ok: false', 'ok: false', 'ok: false']);
      }
    },
  ),
);

it(
  'does not answer a retried get from the responses to the first attempt',
  inLab(
    'A write can be confirmed between the two attempts. Earlier responses do not contain it.',
    (newLab) => {
      // The first get has its quorum at r = 2, and is still waiting at r = 3.
      for (const r of [2, 3]) {
        const lab = newLab({ r, w: 4 - r });
        lab.during(cut(['n3'], ['n1']), () => lab.ask('n1', get()), 5);
        lab.during(r === 2 ? cut(['n2'], ['n1']) : alone('n2'), () => lab.put('n2', 'pen'), 15);
        const retry = lab.during(slow('n2', 5), () => lab.get('n1'), 20);
        expect(retry.values).toEqual(['pen']);
      }
    },
  ),
);
