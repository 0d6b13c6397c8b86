import { expect, it } from 'vitest';
import { alone, down, slow } from './faults';
import { expectSilence, get, inLab, type Lab } from './lab';

/** Only `node` gets this value. Needs w = 1. */
const putOnly = (lab: Lab, node: string, value: string): void =>
  lab.during(alone(node), () => lab.put(node, value));

/** A get with all that follows from it. */
const readThrough = (lab: Lab, node: string) => lab.traffic(() => lab.get(node), 100);

it(
  'brings an owner that missed a write up to date, on its disk',
  inLab('Until it is repaired, the value has one copy fewer than was promised.', (newLab) => {
    const lab = newLab({ size: 4, r: 3 });
    lab.put('n1', 'pen');
    const pen = lab.get('n1');
    lab.during(down('n3'), () => lab.put('n1', 'book', pen));
    readThrough(lab, 'n1');
    lab.restart();
    lab.expectEverywhere(['book']);
  }),
);

it(
  'repairs the copy of the coordinator too',
  inLab('The node that asks is an owner like the others, and may be the one that was away.', (newLab) => {
    const lab = newLab();
    lab.during(down('n3'), () => lab.put('n1', 'pen'));
    readThrough(lab, 'n3');
    lab.restart();
    lab.expectEverywhere(['pen']);
  }),
);

it(
  'repairs an owner that answers after the client was told',
  inLab('The owner that is behind is often the slow one, and so never among the first r.', (newLab) => {
    for (const r of [2, 1]) {
      const lab = newLab({ r });
      lab.during(down('n3'), () => lab.put('n1', 'pen'));
      lab.during(slow('n3', 90), () => lab.get('n1'));
      lab.expectEverywhere(['pen']);
    }
  }),
);

it(
  'gives all owners the siblings of all, also those of a late answer',
  inLab(
    'No copy need be the newest. The last answer can show that those which were already repaired still lack something.',
    (newLab) => {
      const lab = newLab({ w: 1 });
      putOnly(lab, 'n1', 'book');
      putOnly(lab, 'n2', 'lamp');
      putOnly(lab, 'n3', 'pen');
      lab.during(slow('n3', 50), () => lab.get('n1'));
      lab.expectEverywhere(['book', 'lamp', 'pen']);
    },
  ),
);

it(
  'repairs those that answer while another is down, even if the get fails',
  inLab('When machines are failing, one more good copy matters most.', (newLab) => {
    for (const r of [2, 3]) {
      const lab = newLab({ r, w: 1 });
      putOnly(lab, 'n1', 'pen');
      lab.during(down('n3'), () => lab.ask('n1', get()), 110);
      expect(lab.stored('n2')).toEqual(['pen']);
      expectSilence(lab.idle(500));
    }
  }),
);

it(
  'repairs a missed delete',
  inLab('An empty answer can be the newest one.', (newLab) => {
    const lab = newLab();
    lab.put('n1', 'pen');
    lab.during(down('n3'), () => lab.delete('n1', lab.get('n1')));
    readThrough(lab, 'n1');
    lab.expectEverywhere([]);
  }),
);

it(
  'repairs a copy that shows the same values, but knows less',
  inLab(
    'An owner that has missed a put and its delete looks right, until the put arrives late.',
    (newLab) => {
      const lab = newLab();
      const { sent } = lab.during(down('n3'), () => {
        const traffic = lab.traffic(() => lab.put('n1', 'pen'));
        lab.delete('n1', lab.get('n1'));
        return traffic;
      });
      readThrough(lab, 'n2');
      lab.deliver(sent);
      lab.expectEverywhere([]);
    },
  ),
);

it(
  'keeps a write that arrives between the question and the repair',
  inLab('A repair is already old when it is sent.', (newLab) => {
    for (const writer of ['n1', 'n2']) {
      const lab = newLab({ w: 1 });
      putOnly(lab, 'n3', 'pen');
      lab.during(slow('n3', 50), () => {
        lab.get('n1');
        lab.put(writer, 'book');
      });
      lab.expectEverywhere(['book', 'pen']);
    }
  }),
);

it(
  'sends an owner that lacks nothing only the question',
  inLab('If every read were also n writes, the disks would set the pace of reading.', (newLab) => {
    const lab = newLab();
    const unwritten = readThrough(lab, 'n1');
    lab.during(down('n3'), () => lab.put('n1', 'pen'));
    for (const { sent, writers } of [unwritten, readThrough(lab, 'n1'), readThrough(lab, 'n3')]) {
      expect(sent.filter(({ to }) => to === 'n2').length, 'the messages to n2 for one get').toBe(1);
      expect(
        writers.filter((node) => node !== 'n3'),
        'nodes that wrote though they lacked nothing',
      ).toEqual([]);
    }
  }),
);

it(
  'takes copies for equal that got the same writes in another order',
  inLab('Compared as JSON, they differ for ever, and every read repairs them again.', (newLab) => {
    const lab = newLab({ w: 1 });
    const { sent } = lab.traffic(() => {
      putOnly(lab, 'n1', 'pen');
      putOnly(lab, 'n2', 'book');
    });
    lab.deliver(sent);
    lab.expectEverywhere(['book', 'pen']);
    for (const node of lab.nodes) {
      const read = readThrough(lab, node);
      expect(read.sent.length, 'the messages for one get, which takes two questions and two answers').toBe(4);
      expect(read.writers, 'nodes that wrote to their disks').toEqual([]);
    }
  }),
);

it(
  'leaves owners alone that agree on a delete',
  inLab('A tombstone is a copy like any other, and no sign that something is missing.', (newLab) => {
    const lab = newLab();
    lab.put('n1', 'pen');
    lab.delete('n2', lab.get('n2'));
    lab.restart();
    const { sent, writers } = readThrough(lab, 'n3');
    expect({ messages: sent.length, writers }).toEqual({ messages: 4, writers: [] });
  }),
);
