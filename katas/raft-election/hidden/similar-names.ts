import { expect, it } from 'vitest';
import { lookalikes } from 'lockstep/kit';
import { inLab } from './lab';
import { ask, grant, refuse, yes } from './lines';

it(
  'keeps its vote for exactly one of many similar names, across a crash',
  inLab('A node that trims or normalises names votes for two candidates in one term.', (newLab) => {
    for (const chosen of lookalikes) {
      const lab = newLab({ peers: lookalikes });
      lab.hear(chosen, ask(5));
      lab.crash();
      for (const candidate of lookalikes)
        expect(lab.hear(candidate, ask(5))).toEqual([(candidate === chosen ? grant : refuse)(candidate, 5)]);
    }
  }),
);

it(
  'counts the vote of each of many similar names, after a crash as well',
  inLab(
    'If two voters become one, or a name is mistaken for a property, a majority is not recognised.',
    (newLab) => {
      const silent = lookalikes.map((_, i) => `silent-${i}`);
      const lab = newLab({ peers: [...lookalikes, ...silent] });
      lab.crash();
      lab.nextElection();
      for (const voter of lookalikes) {
        expect(lab.state).toMatchObject({ role: 'candidate' });
        lab.hear(voter, yes(1));
      }
      expect(lab.state).toMatchObject({ role: 'leader' });
    },
  ),
);
