import { it } from 'vitest';
import { lookalikes } from 'lockstep/kit';
import { comparing, expectAgreement } from './agreement';
import { alone } from './faults';
import { inLab, put } from './lab';
import { expectCatchUp, histories } from './missed-writes';

it(
  'transfers what the missed writes replaced, and then only compares',
  inLab('Replicas that show the same text can hold different writes, and must still converge.', (newLab) => {
    for (const history of histories) {
      const lab = newLab(comparing);
      expectCatchUp(lab, history, () => {
        lab.wait(1_000);
        expectAgreement(lab);
      });
    }
  }),
);

it(
  'converges on similar keys after a partition of a minute',
  inLab('A node that gives up on a silent peer, or backs off without a limit, leaves it stale.', (newLab) => {
    const lab = newLab({ ...comparing, size: 2, n: 2, r: 1, w: 1, keys: lookalikes });
    lab.during(
      alone('n1'),
      () =>
        lab.askAll(
          'n1',
          lookalikes.map((key) => put(key, key)),
        ),
      60_000,
    );
    lab.wait(1_000);
    for (const key of lookalikes) lab.expectEverywhere([key], key);
    expectAgreement(lab);
  }),
);
