import { expect, it } from 'vitest';
import { story } from 'lockstep/kit';
import { acknowledged, attempt, server, submission } from './desk';
import { cut } from './model';
import { Server, type Change } from './ot-editor';

it(
  'a server does nothing about a submission that it has taken already',
  story(
    'A client that hears nothing sends again. It means the same words, not the same words once more.',
    (s) => {
      const { server: hub, told } = server(s, 'abc');
      hub.receive(submission('ann', 1, 0, 3, 'd'));
      hub.receive(submission('ann', 1, 0, 3, 'd'));
      expect([hub.text, hub.revision, told.length]).toEqual(['abcd', 1, 1]);
      hub.receive(submission('bob', 1, 1, 'x', 4));
      hub.receive(submission('ann', 1, 0, 3, 'd'));
      expect([hub.text, hub.revision, told.length]).toEqual(['xabcd', 2, 2]);
    },
  ),
);

it(
  'a server knows a submission again whatever revision it is sent on and whatever has become of its operation',
  story(
    'Between two attempts the client has heard of other changes. The name is the same: client and number.',
    (s) => {
      const { server: hub, told } = server(s, 'abc');
      hub.receive(submission('bob', 1, 0, 'x', 3));
      hub.receive(submission('ann', 1, 0, 3, 'd'));
      hub.receive(submission('ann', 1, 1, 4, 'd'));
      expect([hub.text, hub.revision, told.length]).toEqual(['xabcd', 2, 2]);
    },
  ),
);

it(
  'a server knows a submission again that comes a second time before broadcast returns',
  story(
    'Whatever is noted after the call comes too late: in one process, the answer is there before.',
    (s) => {
      const copies = [submission('ann', 1, 0, 'a')];
      const [broadcast] = s.spy<[Change]>('broadcast', () => {
        for (const copy of copies.splice(0)) hub.receive(copy);
      });
      const hub: Server = s.create('server', Server, { broadcast });
      hub.receive(submission('ann', 1, 0, 'a'));
      expect([hub.text, hub.revision]).toEqual(['a', 1]);
    },
  ),
);

it(
  'a server knows an old submission again after newer ones of the same client',
  story('A message can be late by minutes, and come when its author has long gone on.', (s) => {
    const { server: hub, told } = server(s, '');
    const all = [
      submission('ann', 1, 0, 'a'),
      submission('ann', 2, 1, 1, 'b'),
      submission('ann', 3, 2, 2, 'c'),
    ];
    for (const one of all) hub.receive(one);
    for (const one of all) hub.receive(one);
    expect([hub.text, hub.revision, told.length]).toEqual(['abc', 3, 3]);
    hub.receive(submission('ann', 4, 3, 3, 'd'));
    expect(hub.text).toBe('abcd');
  }),
);

it(
  'a server takes submissions of different clients with the same number, and the same words',
  story('Two people may do the same thing, each for the first time.', (s) => {
    const { server: hub, told } = server(s, 'abc');
    for (const name of ['ann', 'Ann', 'ann ', '', '__proto__', 'zo\u00eb', 'zoe\u0308']) {
      hub.receive(submission(name, 1, 0, 3, '!'));
      hub.receive(submission(name, 1, 0, 3, '!'));
    }
    expect([hub.text, hub.revision, told.length]).toEqual(['abc!!!!!!!', 7, 7]);
  }),
);

it(
  'a server tells the first submission of ann1, and of 1ann, from the eleventh of ann',
  story(
    'A name and a number written one behind the other are the name of somebody else’s operation.',
    (s) => {
      const { server: hub } = server(s);
      for (let number = 1; number <= 11; number++) {
        hub.receive(submission('ann', number, number - 1, number - 1, 'a'));
      }
      hub.receive(submission('ann1', 1, 11, 11, 'b'));
      hub.receive(submission('1ann', 1, 11, 11, 'c'));
      expect(hub.text).toBe('aaaaaaaaaaacb');
    },
  ),
);

it(
  'a server takes a submission that is sent again because it was lost',
  story('Only what was taken counts as taken, not what was sent.', (s) => {
    const { server: hub, told } = server(s, 'abc');
    hub.receive(submission('bob', 1, 0, 'x', 3));
    s.say('ann’s first attempt, on revision 0, is lost; she has heard of revision 1 since');
    hub.receive(submission('ann', 1, 1, 4, 'd'));
    expect(hub.text).toBe('xabcd');
    expect(told.slice(1)).toEqual([[{ revision: 2, client: 'ann', number: 1, operation: [4, 'd'] }]]);
  }),
);

it(
  'changesSince gives all changes after a revision, oldest first, as they were broadcast',
  story(
    'Whoever was offline catches up from where they stopped, with nothing missing and nothing twice.',
    (s) => {
      const { server: hub, told } = server(s, 'abc');
      expect(hub.changesSince(0)).toEqual([]);
      hub.receive(submission('ann', 1, 0, 'x', 3));
      hub.receive(submission('bob', 1, 0, 3, 'y'));
      hub.receive(submission('ann', 2, 1, cut(1), 3));
      const all = told.map(([change]) => change);
      expect(all.map(({ revision }) => revision)).toEqual([1, 2, 3]);
      for (const revision of [0, 1, 2, 3]) expect(hub.changesSince(revision)).toEqual(all.slice(revision));
    },
  ),
);

it(
  'changesSince gives a new array each time',
  story('What the caller does with the list is the caller’s business; the history is the server’s.', (s) => {
    const { server: hub } = server(s, 'abc');
    hub.receive(submission('ann', 1, 0, 'x', 3));
    hub.receive(submission('bob', 1, 0, 3, 'y'));
    hub.changesSince(0).length = 0;
    expect(hub.revision).toBe(2);
    expect(hub.changesSince(0)).toHaveLength(2);
    hub.receive(submission('cem', 1, 0, 1, 'z', 2));
    expect(hub.text).toBe('xazbcy');
  }),
);

it(
  'a server has taken a submission even if broadcast throws, and takes it once',
  story('Who was not told asks for the changes later. They have to be there, and only once.', (s) => {
    const [broadcast] = s.spy<[Change]>('broadcast', () => {
      throw new Error('a connection is closed');
    });
    const hub = s.create('server', Server, { text: 'abc', broadcast });
    for (let copy = 0; copy < 2; copy++) attempt(() => hub.receive(submission('ann', 1, 0, 3, 'd')));
    expect([hub.text, hub.revision]).toEqual(['abcd', 1]);
    expect(hub.changesSince(0)).toEqual([acknowledged(1, 1, 3, 'd')]);
  }),
);

it(
  'a server takes a submission once even if it changes nothing',
  story('A second acknowledgement is taken for that of the next operation, which is then lost.', (s) => {
    const { server: hub, told } = server(s, 'a');
    const all = [
      submission('ann', 1, 0, 1),
      submission('bob', 1, 0, cut(1)),
      submission('cem', 1, 0, cut(1)),
    ];
    for (const one of [...all, ...all]) hub.receive(one);
    expect([hub.text, hub.revision, told.length]).toEqual(['', 3, 3]);
  }),
);

it(
  'a server still knows a submission, and gives every change since, after 1,200 other clients have written',
  story('Whoever comes back after a week sends again and catches up like anybody else.', (s) => {
    const hub = new Server({ broadcast: () => {} });
    s.say('ann submits an insert; 1,200 other clients submit one replacement each');
    hub.receive(submission('ann', 1, 0, 'a'));
    for (let i = 1; i <= 1_200; i++) hub.receive(submission(`guest ${i}`, 1, i, 'x', cut(1)));
    s.say('ann’s submission comes again');
    hub.receive(submission('ann', 1, 0, 'a'));
    expect([hub.text, hub.revision]).toEqual(['x', 1_201]);
    expect(hub.changesSince(0).length, 'the number of changes since revision 0').toBe(1_201);
  }),
);

it(
  'a server does nothing about a number below the highest that it has taken, even one that it has never seen',
  story('The highest number taken from a client decides, not which or how many were taken.', (s) => {
    const { server: hub, told } = server(s);
    hub.receive(submission('ann', 1, 0, 'a'));
    attempt(() => hub.receive(submission('ann', 10, 1, 1, 'b')));
    // Clients leave no gaps, so a server may refuse one. Then its highest number is still 1.
    const [text, revision, numbers] = hub.revision === 1 ? ['a', 1, [1]] : ['ab', 2, [2, 9, 10]];
    for (const number of numbers) hub.receive(submission('ann', number, 1, 1, 'x'));
    expect([hub.text, hub.revision, told.length]).toEqual([text, revision, revision]);
  }),
);

it(
  'a server broadcasts the next change after broadcast has thrown',
  story('An error loses one message, and none of those after it.', (s) => {
    let isDown = true;
    const [broadcast, told] = s.spy<[Change]>('broadcast', () => {
      if (isDown) throw new Error('a connection is closed');
    });
    const hub = s.create('server', Server, { broadcast });
    attempt(() => hub.receive(submission('bob', 1, 0, 'a')));
    isDown = false;
    hub.receive(submission('ann', 1, 1, 1, 'b'));
    expect(told.at(-1)).toEqual([acknowledged(2, 1, 1, 'b')]);
  }),
);
