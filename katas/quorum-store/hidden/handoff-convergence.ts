import { expect, it } from 'vitest';
import { lookalikes } from 'lockstep/kit';
import { alone, cut, down } from './faults';
import { items } from './keys';
import { atEveryCrash, expectSilence, inLab, put } from './lab';
import { expectCatchUp, histories } from './missed-writes';

const hinting = { size: 4, handoffMs: 50 };

it(
  'hands over what the missed writes replaced, and then stops',
  inLab('A hint with the right values and an incomplete version leaves the owner behind.', (newLab) => {
    for (const history of histories) {
      const lab = newLab(hinting);
      expectCatchUp(lab, history, () => {
        lab.wait(60);
        expect(lab.hinted('n4')).toEqual([]);
        expectSilence(lab.idle(100));
      });
    }
  }),
);

it(
  'keeps a hint for a later put of the same text',
  inLab('The two puts look the same and are different writes. The owner needs both.', (newLab) => {
    const lab = newLab(hinting);
    lab.begin(cut(['n1', 'n2'], ['n3']));
    const { sent } = lab.traffic(() => lab.during([], () => lab.put('n1', 'pen'), 180));
    const first = lab.get('n1');
    lab.during(cut(['n4'], ['n3']), () => {
      lab.put('n1', 'pen', first);
      lab.wait(150);
      lab.deliver(sent.filter(({ node }) => node === 'n3'));
      expect(lab.hinted('n4'), 'after a late confirmation of the first put').toEqual(['n3']);
    });
  }),
);

it(
  'hands over a hint after an outage of an hour and a thousand attempts',
  inLab('Without reads, the hint is the only way for this write to reach its owner.', (newLab) => {
    const lab = newLab({ ...hinting, handoffMs: 10 });
    lab.begin(down('n3'), 3_611_000);
    lab.put('n1', 'pen');
    lab.wait(10_500);
    // The nodes are paused for the hour, so that periodic timers do not use up the simulator's steps.
    const paused = ['n1', 'n2', 'n4'].map((node) => ({ kind: 'pause', node }) as const);
    lab.during(paused, () => undefined, 3_600_000);
    lab.wait(600);
    lab.expectEverywhere(['pen']);
  }),
);

it(
  'hands over the hints of many keys, and of similar ones, within handoffMs',
  inLab('A hint that is dropped, or merged with that of another key, never reaches its owner.', (newLab) => {
    // With four nodes, n4 is the substitute for every fourth item.
    const keys = [...lookalikes, ...items(200).filter((_, i) => i % 4 === 0)];
    const lab = newLab({ ...hinting, keys });
    lab.during(down('n3'), () => {
      lab.askAll(
        'n1',
        keys.map((key) => put(key, key)),
      );
      lab.wait(103);
      lab.restart('n4');
    });
    lab.wait(55);
    for (const key of keys) expect([lab.stored('n3', key), lab.hinted('n4', key)]).toEqual([[key], []]);
  }),
);

it(
  'keeps an earlier hint wherever a crash strikes while the next one is stored',
  inLab('Replacing a hint in two writes leaves a moment at which the disk has neither.', (newLab) => {
    for (const key of ['cart', 'other'])
      atEveryCrash((doom) => {
        const lab = newLab({ ...hinting, handoffMs: 1_000 });
        lab.during(
          alone('n3'),
          () => {
            lab.put('n1', 'pen');
            lab.wait(110);
            lab.put('n1', 'book', key);
            doom(lab, 'n4', 110);
          },
          300,
        );
        lab.wait(1_005);
        expect(lab.stored('n3')).toContain('pen');
        expect(lab.hinted('n4')).toEqual([]);
      });
  }),
);
