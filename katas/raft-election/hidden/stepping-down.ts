import { expect, it } from 'vitest';
import { inLab, type Lab } from './lab';
import {
  requestVote,
  beat,
  appendReply,
  elect,
  expectFullTimeout,
  expectTimerReset,
  grant,
  no,
  yes,
} from './messages';

const higher: [
  what: string,
  say: (term: number) => ReturnType<typeof requestVote>,
  leader: string | null,
  votes: boolean,
][] = [
  ['a RequestVote', (term) => requestVote(term), null, true],
  ['a denied vote', (term) => no(term), null, false],
  ['a heartbeat', (term) => beat(term), 'n2', false],
  ['a heartbeat response', (term) => appendReply(term, false), null, false],
];
const roles: [role: string, become: (lab: Lab) => unknown][] = [
  ['follower', (lab) => void lab.deliver('n3', beat(6))],
  ['candidate', (lab) => [lab.deliver('n3', beat(6)), lab.nextElection()]],
  ['leader', () => {}],
];
for (const [what, say, leader, votes] of higher) {
  it(
    `adopts a higher term from ${what} and becomes a follower, in any role`,
    inLab('A higher term in any message means that the node’s own term is over (§5.1).', (newLab) => {
      for (const [, become] of roles) {
        const lab = newLab();
        elect(lab);
        become(lab);
        lab.deliver('n2', say(9));
        const votedFor = votes ? 'n2' : null;
        expect(lab.state).toEqual({ role: 'follower', term: 9, votedFor, leader });
        lab.deliver('n2', yes(1));
        expect(lab.state).toEqual({ role: 'follower', term: 9, votedFor, leader });
      }
    }),
  );
  it(
    `as a leader deposed by ${what}, stops its heartbeats and resets its election timer`,
    inLab(
      'A deposed leader is an ordinary follower: it sends no heartbeats, and starts an election if the new leader fails.',
      (newLab) => {
        const lead = (lab: Lab) => elect(lab);
        const depose = (lab: Lab) => void lab.deliver('n2', say(9));
        const lab = newLab();
        lead(lab);
        depose(lab);
        lab.wait(149);
        expect(lab.sent()).toEqual([]);
        expectTimerReset(newLab, { first: lead, does: depose });
      },
    ),
  );
}

it(
  'as a leader deposed by a candidate that it rejects, resets its election timer',
  inLab(
    'A leader has no election timer running. Unless it sets one, it never starts another election.',
    (newLab) => {
      const log = { lastLogIndex: 5, lastLogTerm: 3 };
      const lead = (lab: Lab) => elect(lab);
      expectTimerReset(newLab, { log, first: lead, does: (lab) => void lab.deliver('n2', requestVote(9)) });
    },
  ),
);

it(
  'resets its election timer if it starts an election, wins and steps down within one ms',
  inLab('Winning cleared the election timer, however recently it was set.', (newLab) => {
    const due = newLab().nextElection();
    const lab = newLab();
    lab.wait(due - 1);
    lab.deliverAll([
      ['n2', yes(1)],
      ['n3', no(2)],
    ]);
    expect(lab.state).toEqual({ role: 'follower', term: 2, votedFor: null, leader: null });
    expectFullTimeout(lab);
  }),
);

it(
  'as a leader, steps down for a higher term even if a majority has just acknowledged its heartbeat',
  inLab('Those acknowledgements describe the past. The followers may have voted since.', (newLab) => {
    const lab = newLab({ size: 4 });
    elect(lab, 4);
    for (const peer of ['n2', 'n3']) lab.deliver(peer, appendReply(1, true));
    expect(lab.deliver('n4', requestVote(2))).toEqual([grant('n4', 2)]);
    expect(lab.state).toEqual({ role: 'follower', term: 2, votedFor: 'n4', leader: null });
  }),
);
