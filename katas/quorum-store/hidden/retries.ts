import { expect, it } from 'vitest';
import { alone, cut } from './faults';
import { answerOf, atEveryCrash, inLab, put, remove, status } from './lab';

it(
  'needs w confirmations for a write that is retried after it failed',
  inLab('The coordinator already has the write. That says nothing about the other owners.', (newLab) => {
    for (const values of [['book'], []])
      for (const pause of [20, 110]) {
        const lab = newLab();
        lab.put('n1', 'pen');
        const pen = lab.get('n1');
        const request = values.length > 0 ? put('book', pen) : remove(pen);
        const attempt = () => {
          const asked = lab.ask('n1', request);
          lab.wait(pause);
          return asked;
        };
        const failed = lab.during(alone('n1'), () => [attempt(), attempt()], 250);
        expect(failed.map(status), 'two attempts while n1 is cut off').toEqual(['ok: false', 'ok: false']);
        expect(status(attempt()), 'an attempt after the partition').toBe('ok: true');
        expect([...new Set(lab.stored('n2'))]).toEqual(values);
      }
  }),
);

it(
  'confirms a delete that is retried after its confirmations were lost',
  inLab('The other owners have nothing left to change. They must still say that they have it.', (newLab) => {
    const lab = newLab();
    lab.put('n1', 'pen');
    const pen = lab.get('n1');
    lab.during(cut(['n2', 'n3'], ['n1']), () => lab.ask('n1', remove(pen)));
    lab.delete('n1', pen);
    lab.expectEverywhere([]);
  }),
);

it(
  'makes a new version for every put, also of the same text with the same context',
  inLab('A delete that has seen only the earlier put must not remove the later one.', (newLab) => {
    const lab = newLab();
    lab.put('n1', 'pen');
    const first = lab.get('n1');
    lab.put('n1', 'pen', first);
    const second = lab.get('n1');
    lab.restart();
    lab.delete('n2', first);
    lab.expectEverywhere(['pen']);
    lab.askAll('n1', [put('book', second), put('book', second)]);
    lab.wait(10);
    lab.expectEverywhere(['book', 'book']);
  }),
);

it(
  'has the old value or the new one, wherever a crash strikes a put that replaces it',
  inLab(
    'Values and their version belong together. With only one of them on disk, a value is lost or appears twice.',
    (newLab) => {
      for (const victim of ['n1', 'n2'])
        atEveryCrash((doom) => {
          const lab = newLab({ size: 2, n: 2, w: 1 });
          lab.put('n1', 'pen');
          const pen = lab.get('n1');
          doom(lab, victim, 10);
          const write = lab.ask('n1', put('book', pen));
          lab.wait(20);
          expect([['pen'], ['book']]).toContainEqual(lab.stored(victim));
          const read = lab.get(victim);
          expect(answerOf(write)?.ok ? [['book']] : [['pen'], ['book']]).toContainEqual(read.values);
          lab.put(victim, 'lamp', read);
          lab.expectEverywhere(['lamp']);
        });
    },
  ),
);
