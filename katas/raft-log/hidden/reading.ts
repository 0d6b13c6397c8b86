import { expect, it } from 'vitest';
import { append, cas, read, START, write, yes } from './entries';
import { inLab } from './lab';

it(
  'answers with what was written last',
  inLab('Whoever was told that a write is done must find it, wherever the next request goes.', (newLab) => {
    const lab = newLab();
    lab.lead('n2');
    const empty = lab.ask(read());
    lab.wait(150);
    expect(empty()).toEqual([yes(null)]);
    lab.ask(write('ann', 1, 'a'), write('bob', 1, 'b'));
    lab.wait(150);
    const both = lab.ask(read(), read('other', 1));
    lab.wait(150);
    expect(both()).toEqual([yes('b'), yes('b')]);
  }),
);

it(
  'reads anew when a client asks again',
  inLab(
    'A read changes nothing, so that it may be done twice. Its old answer may be out of date.',
    (newLab) => {
      const lab = newLab();
      lab.lead('n2');
      lab.ask(write('ann', 1, 'a'));
      lab.wait(120);
      const first = lab.ask(read('ann', 2));
      lab.wait(120);
      lab.ask(write('bob', 1, 'b'));
      lab.wait(120);
      const again = lab.ask(read('ann', 2));
      const behind = lab.ask(read('ann', 1));
      lab.wait(120);
      expect([...first(), ...again(), ...behind()]).toEqual([yes('a'), yes('b'), yes('b')]);
    },
  ),
);

it(
  'answers a read and a write of one client each for itself, though they have the same number',
  inLab(
    'Only what is written has a number that counts. A read with the same one is something else.',
    (newLab) => {
      const lab = newLab();
      lab.lead('n2');
      const told = lab.ask(read('ann', 1), cas('ann', 1, null, 'a'), read('ann', 1));
      lab.wait(120);
      const [before, change, after] = told().map((answer) => answer?.value);
      expect(change).toBe(true);
      expect([null, 'a'], 'what may be read meanwhile').toContain(before);
      expect([null, 'a'], 'what may be read meanwhile').toContain(after);
    },
  ),
);

it(
  'tells a client that asks for a read who leads, if it does not itself',
  inLab('A follower may be behind. What it has in memory is what held a while ago.', (newLab) => {
    const lab = newLab();
    lab.hear('n3', append(1, START, [{ term: 1, request: write('ann', 1, 'a') }], { commit: 1 }));
    expect(lab.ask(read())()).toEqual([{ ok: false, value: null, leader: 'n3' }]);
  }),
);

it(
  'adds nothing to its log for a read, and writes nothing to disk',
  inLab(
    'Most of what clients ask for are reads. Each entry costs a write to disk on every machine.',
    (newLab) => {
      const lab = newLab();
      lab.lead('n2', 'n3');
      lab.ask(write('ann', 1, 'a'));
      lab.wait(120);
      const before = { entries: lab.log.length, writes: lab.writes };
      const told = lab.ask(read(), read(), read());
      lab.wait(120);
      expect(told()).toEqual([yes('a'), yes('a'), yes('a')]);
      expect({ entries: lab.log.length, writes: lab.writes }).toEqual(before);
    },
  ),
);

it(
  'alone in its cluster, answers at once',
  inLab('Nobody else can have been elected.', (newLab) => {
    const lab = newLab({ size: 1 });
    lab.lead();
    expect(lab.ask(write('ann', 1, 'a'), read())()).toEqual([yes(null), yes('a')]);
  }),
);

it(
  'needs a new confirmation for a read that is retried',
  inLab(
    'A newer leader may have committed a write between the two attempts. Responses to earlier messages cannot rule that out.',
    (newLab) => {
      for (const retry of [read('ann', 1), read('ann', 2)])
        for (const isFirstAnswered of [false, true]) {
          const lab = newLab();
          lab.lead('n2');
          lab.wait(60);
          if (!isFirstAnswered) lab.listen();
          lab.ask(read('ann', 1));
          lab.wait(60);
          lab.listen();
          const { confirmation } = lab.peer('n2');
          const told = lab.ask(retry);
          lab.hear('n2', confirmation);
          expect(told(), 'the answer after a response to a message from before the retry').toEqual([
            undefined,
          ]);
          lab.listen('n2');
          lab.wait(120);
          expect(told(), 'the answer after later responses').toEqual([yes(null)]);
        }
    },
  ),
);
