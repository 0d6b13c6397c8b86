import { it } from 'vitest';
import { everyCrash } from 'lockstep/kit';
import { allOrNone } from './all-or-none';
import { clusterOf, sales } from './cluster';
import { to } from './lines';
import { crashThrough, shop, withService } from './service-lab';

it(
  'still holds its units after a crash, and asks again',
  withService(
    'A restart does not release a participant from its yes vote, however long it was down.',
    (open) => {
      const lab = open(4);
      for (const order of [1, 2, 3, 4]) lab.answers('prepare', order, 'yes');
      lab.answers('commit', 3, 'ack');
      lab.answers('abort', 4, 'ack');
      for (const downFor of [1, 86_400_000]) {
        lab.crash(downFor);
        lab.repeats([...to(shop, 'ask', 1), ...to(shop, 'ask', 2)]);
        lab.answers('prepare', 4, 'no');
        lab.shows(1, 2, 1);
      }
      lab.answers('commit', 1, 'ack');
      lab.answers('abort', 2, 'ack');
      lab.crash();
      lab.shows(2, 0, 2);
      lab.repeats([]);
    },
  ),
);

it(
  'syncs every vote and ack before it is sent',
  withService(
    'The shop does not resend an acknowledged message, so anything that the service forgets after that is lost.',
    (open) => {
      crashThrough(
        () => open(1),
        [
          ['prepare', 1, 'yes', [0, 1, 0]],
          ['prepare', 2, 'no', [0, 1, 0]],
          ['abort', 1, 'ack', [1, 0, 0]],
          ['abort', 3, 'ack', [1, 0, 0]],
          ['prepare', 1, 'no', [1, 0, 0]],
          ['prepare', 2, 'no', [1, 0, 0]],
          ['prepare', 3, 'no', [1, 0, 0]],
          ['prepare', 4, 'yes', [0, 1, 0]],
          ['commit', 4, 'ack', [0, 0, 1]],
          ['commit', 4, 'ack', [0, 0, 1]],
          ['prepare', 4, 'yes', [0, 0, 1]],
        ],
      );
    },
  ),
);

it(
  'commits everywhere or nowhere, with a crash of any node at any point',
  everyCrash({
    why: 'A crash between two writes can leave only one of them on disk. The order must stay atomic on every node.',
    cluster: clusterOf(),
    schedules: sales('commit').slice(0, 2),
    downFor: 20,
    before: 100,
    check: allOrNone,
  }),
);

it(
  'remembers its first orders after 150 others and a crash',
  withService(
    'A duplicate can arrive at any time. A service that has forgotten the order holds a unit for it again.',
    (open) => {
      const lab = open(2);
      lab.answers('prepare', 1, 'yes');
      lab.answers('commit', 1, 'ack');
      for (let order = 2; order <= 152; order++) lab.answers('abort', order, 'ack');
      lab.crash();
      lab.answers('prepare', 2, 'no');
      lab.answers('commit', 1, 'ack');
      lab.shows(1, 0, 1);
    },
  ),
);
