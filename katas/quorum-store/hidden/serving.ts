import { expect, it } from 'vitest';
import { lookalikes } from 'lockstep/kit';
import { alone } from './faults';
import { oddKeys } from './keys';
import { answerOf, atEveryCrash, expectSilence, get, inLab, put, status } from './lab';

it(
  'returns through every owner what was put through one',
  inLab('Without a leader, any owner must do for any request.', (newLab) => {
    const lab = newLab();
    expect(lab.get('n2').values).toEqual([]);
    lab.put('n1', 'pen');
    for (const node of lab.nodes) expect(lab.get(node).values).toEqual(['pen']);
  }),
);

it(
  'stores a value on all its owners, and on no other node',
  inLab(
    'W says how many to wait for, not how many to send to. And a node that keeps everything makes the ring pointless.',
    (newLab) => {
      for (const n of [3, 1, 4]) {
        const lab = newLab({ size: 5, n, r: 1, w: 1, keys: ['item-3'] });
        lab.put('n4', 'pen', 'item-3');
        lab.expectEverywhere(['pen'], 'item-3');
      }
    },
  ),
);

it(
  'refuses a key that it does not own, and does nothing else',
  inLab('A copy on the wrong node is one that no reader looks for.', (newLab) => {
    const lab = newLab({ size: 4 });
    const refused = () =>
      expect(lab.askAll('n4', [put('pen'), get()]).map(status)).toEqual(['ok: false', 'ok: false']);
    expectSilence(lab.traffic(refused, 200));
    lab.expectEverywhere([]);
  }),
);

it(
  'returns a value that only one of the owners that answer has',
  inLab(
    'Read and write may overlap in a single owner. It need be neither the first to answer, nor the last, nor one of a majority.',
    (newLab) => {
      for (const holder of ['n1', 'n2', 'n3']) {
        const lab = newLab({ r: 3, w: 1 });
        lab.during(alone(holder), () => lab.put(holder, 'pen'));
        expect(lab.get('n1').values).toEqual(['pen']);
      }
    },
  ),
);

it(
  'serves many requests that come in one ms',
  inLab('A coordinator has many clients, and each answer must find its own.', (newLab) => {
    const lab = newLab();
    const writes = lab.askAll('n1', [put('pen', 'ada'), put('lamp', 'bob')]);
    lab.wait(10);
    expect(writes.map(status)).toEqual(['ok: true', 'ok: true']);
    const reads = lab.askAll('n2', [get('ada'), get('bob'), get('ada'), get('cy')]);
    lab.wait(10);
    expect(reads.map((read) => answerOf(read)?.values)).toEqual([['pen'], ['lamp'], ['pen'], []]);
  }),
);

it(
  'takes any string as a key or a value, and has it after a restart',
  inLab(
    'Clients choose the keys. They do not know which names your objects and your disk already use.',
    (newLab) => {
      const lab = newLab({ keys: oddKeys });
      for (const key of oddKeys) lab.put('n1', key, key);
      lab.restart();
      for (const key of oddKeys) lab.expectEverywhere([key], key);
      for (const key of oddKeys) expect(lab.get('n2', key).values).toEqual([key]);
    },
  ),
);

it(
  'has a confirmed write on w disks, wherever a crash strikes',
  inLab('The client throws its own copy away when it hears ok.', (newLab) => {
    for (const [victim, w] of [
      ['n1', 1],
      ['n2', 2],
    ] as const)
      atEveryCrash((doom) => {
        const lab = newLab({ size: w, n: w, r: 1, w });
        doom(lab, victim, 10);
        const write = lab.ask('n1', put('pen'));
        lab.wait(20);
        lab.restart();
        if (answerOf(write)?.ok) lab.expectEverywhere(['pen']);
        else lab.put('n1', 'lamp', 'another');
      });
  }),
);

it(
  'keeps a write that has failed, and sends no more about it',
  inLab(
    'The other owners may have it, and only their answers were lost. Nobody can take it back from them.',
    (newLab) => {
      const lab = newLab({ size: 4, w: 3 });
      const write = lab.during(alone('n3'), () => lab.ask('n1', put('pen')), 105);
      expect(status(write)).toBe('ok: false');
      expectSilence(lab.idle(2_000));
      expect(lab.nodes.map((node) => lab.stored(node))).toEqual([['pen'], ['pen'], [], []]);
    },
  ),
);

it(
  'keeps similar keys apart, and their values unchanged, through a restart',
  inLab(
    'Keys that differ only in case, spaces or Unicode normal form belong to different clients.',
    (newLab) => {
      const lab = newLab({ keys: lookalikes });
      lab.askAll(
        'n1',
        lookalikes.map((key) => put(key, key)),
      );
      lab.wait(10);
      lab.restart();
      for (const key of lookalikes) lab.expectEverywhere([key], key);
      const reads = lab.askAll(
        'n2',
        lookalikes.map((key) => get(key)),
      );
      lab.wait(10);
      expect(reads.map((read) => answerOf(read)?.values)).toEqual(lookalikes.map((key) => [key]));
    },
  ),
);
