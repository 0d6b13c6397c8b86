import { expect, it } from 'vitest';
import { lookalikes } from 'lockstep/kit';
import { cut, down } from './faults';
import { get, inLab, put } from './lab';
import { expectCatchUp, histories } from './missed-writes';

it(
  'repairs a replica completely with one read, so that the next read repairs nothing',
  inLab(
    'A repair must also carry what the values replaced. Otherwise old values survive, or every read repairs the replica again.',
    (newLab) => {
      for (const history of histories)
        for (const coordinator of ['n1', 'n3']) {
          const lab = newLab();
          expectCatchUp(lab, history, () => {
            lab.get(coordinator);
            lab.wait(100);
            const { sent, writers } = lab.traffic(() => lab.get(coordinator), 100);
            expect({ messages: sent.length, writers }, 'the traffic of a second get').toEqual({
              messages: 4,
              writers: [],
            });
          });
        }
    },
  ),
);

it(
  'repairs again on every read for as long as the repairs are lost',
  inLab(
    'A repair that was sent has not necessarily arrived. Only the next response shows that.',
    (newLab) => {
      const lab = newLab();
      lab.during(down('n3'), () => lab.put('n1', 'pen'));
      for (let attempt = 0; attempt < 12; attempt++) {
        // The question gets through, and nothing after it.
        lab.ask('n1', get());
        lab.wait(1);
        lab.during(cut(['n1', 'n2'], ['n3']), () => undefined, 110);
      }
      lab.get('n1');
      lab.wait(100);
      lab.expectEverywhere(['pen']);
    },
  ),
);

it(
  'repairs each of several similar keys that are read concurrently',
  inLab('Repairs that are tracked under one name replace each other.', (newLab) => {
    const lab = newLab({ keys: lookalikes });
    lab.during(down('n3'), () =>
      lab.askAll(
        'n1',
        lookalikes.map((key) => put(key, key)),
      ),
    );
    lab.askAll(
      'n1',
      lookalikes.map((key) => get(key)),
    );
    lab.wait(110);
    for (const key of lookalikes) lab.expectEverywhere([key], key);
  }),
);
