import { expect, it } from 'vitest';
import { chaos, story } from 'lockstep/kit';
import { steady } from './cluster';
import { acknowledged, client, server, submission } from './desk';
import { editing } from './editing';
import { cut, refusal } from './model';
import { Client, Server, type Change, type Submission } from './ot-editor';
import { rules } from './rules';
import './client-sends';
import './client-receives';
import './server-orders';
import './unicode-forms';

it(
  'two people change one sentence at the same time, and both end with both changes',
  story('80 ms between two keyboards are enough for every word to be about an old text.', (s) => {
    const inboxes: Record<'ann' | 'bob', Change[]> = { ann: [], bob: [] };
    const outbox: Submission[] = [];
    const text = 'The cat sat.';
    const [broadcast] = s.spy<[Change]>('broadcast', (change) => {
      inboxes.ann.push(change);
      inboxes.bob.push(change);
    });
    const [send] = s.spy<[Submission]>('send', (submission) => void outbox.push(submission));
    const hub = s.create('server', Server, { text, broadcast });
    const ann = s.create('ann', Client, { id: 'ann', text, revision: 0, send });
    const bob = s.create('bob', Client, { id: 'bob', text, revision: 0, send });
    ann.edit([4, 'black ', 8]);
    bob.edit([11, ' down', 1]);
    bob.edit([4, cut(3), 'dog', 10]);
    for (let round = 0; round < 5; round++) {
      for (const submission of outbox.splice(0)) hub.receive(submission);
      for (const change of inboxes.ann.splice(0)) ann.receive(change);
      for (const change of inboxes.bob.splice(0)) bob.receive(change);
    }
    expect(hub.text).toBe('The dogblack  sat down.');
    expect([ann.text, bob.text]).toEqual([hub.text, hub.text]);
    expect([ann.revision, bob.revision, hub.revision]).toEqual([3, 3, 3]);
  }),
);

it(
  'two to four people converge over connections that are slow but hold, whatever they write and erase',
  chaos({
    why: 'All see the same text in the end, with every character in it that anybody wrote and nobody erased.',
    cluster: steady,
    schedules: editing(),
    runs: 80,
    check: rules,
    keep: ['server'],
  }),
);

it(
  'a client refuses an edit that does not fit its text, and stays as it was',
  story('A half-made edit would leave the text and what is sent apart for good.', (s) => {
    const { client: ann, sent } = client(s, 'abc');
    expect(refusal(() => ann.edit([2, 'x']), 2, 3)).toBe('RangeError');
    expect(refusal(() => ann.edit([3, { delete: -1 }]), 'component', 1)).toBe('TypeError');
    expect([ann.text, sent]).toEqual(['abc', []]);
    ann.edit([3, 'd']);
    expect(sent).toEqual([[submission('ann', 1, 0, 3, 'd')]]);
    expect(refusal(() => ann.edit([3, 'x']), 3, 4)).toBe('RangeError');
    expect(ann.text).toBe('abcd');
    ann.receive(acknowledged(1, 1, 3, 'd'));
    expect(sent).toHaveLength(1);
  }),
);

it(
  'a client refuses an edit that only keeps, too, if it does not fit',
  story(
    'It would change nothing, but whoever made it has another text in mind. That is found now, or never.',
    (s) => {
      const { client: ann, sent } = client(s, 'abc');
      for (const edits of [[], [[3, 'd']], [[4, 'e']]]) {
        for (const edit of edits) ann.edit(edit);
        const { length } = ann.text;
        expect(refusal(() => ann.edit([length + 2]), length + 2, length)).toBe('RangeError');
        expect(refusal(() => ann.edit([]), 0, length)).toBe('RangeError');
        expect(refusal(() => ann.edit([length, -1]), 'component', 1)).toBe('TypeError');
      }
      expect([ann.text, sent.length]).toEqual(['abcde', 1]);
    },
  ),
);

for (const [what, kind, words, bad] of [
  ['for a revision that does not exist yet', 'RangeError', [2], submission('bob', 1, 2, 4, 'x')],
  ['for a revision below 0', 'RangeError', [-1], submission('bob', 1, -1, 3, 'x')],
  ['for half a revision', 'RangeError', [0.5], submission('bob', 1, 0.5, 3, 'x')],
  ['that does not fit the newest revision', 'RangeError', [3, 4], submission('bob', 1, 1, 3, 'x')],
  ['that only keeps, and does not fit', 'RangeError', [6, 4], submission('bob', 1, 1, 6)],
  ['that is late, only keeps, and does not fit', 'RangeError', [6, 3], submission('bob', 1, 0, 6)],
  ['without components', 'RangeError', [0, 4], submission('bob', 1, 1)],
  ['that fits the newest revision but not its own', 'RangeError', [4, 3], submission('bob', 1, 0, 4, 'x')],
  [
    'with a component that is none',
    'TypeError',
    ['component', 1],
    submission('bob', 1, 1, 4, { delete: -1 }),
  ],
] as [string, string, (string | number)[], Submission][]) {
  it(
    `a server refuses a submission ${what} with a ${kind} that says ${words.join(' and ')}, and nothing has happened`,
    story('One broken client must not break the document of all others.', (s) => {
      const { server: hub, told } = server(s, 'abc');
      hub.receive(submission('ann', 1, 0, 3, 'd'));
      expect(refusal(() => hub.receive(bad), ...words)).toBe(kind);
      expect([hub.text, hub.revision, told.length]).toEqual(['abcd', 1, 1]);
      hub.receive(submission('bob', 1, 1, 4, 'e'));
      expect([hub.text, hub.revision, told.length]).toEqual(['abcde', 2, 2]);
    }),
  );
}
