import { expect, it } from 'vitest';
import { fc, print, property, story, type Story } from 'lockstep/kit';
import { reconcile } from './sync';

type Files = Record<string, string>;

function merge(s: Story, base: Files, local: Files, remote: Files): Files {
  s.say(`reconcile with base ${print(base)}, local ${print(local)}, remote ${print(remote)}`);
  const toMap = (files: Files) => new Map(Object.entries(files));
  const folders = [toMap(base), toMap(local), toMap(remote)] as const;
  const merged = Object.fromEntries(reconcile(...folders));
  s.say(`  → ${print(merged)}`);
  expect(
    folders.map((folder) => Object.fromEntries(folder)),
    'the arguments after the call',
  ).toEqual([base, local, remote]);
  return merged;
}

/** Expects exactly `files`, plus a renamed copy of each of `copies`. Returns the paths of those copies. */
function expectFolder(merged: Files, files: Files, copies: Files): string[] {
  const kept = Object.entries(merged).filter(([path]) => path in files);
  expect(Object.fromEntries(kept), 'the files that keep their paths').toEqual(files);
  const extra = Object.keys(merged).filter((path) => !(path in files));
  expect(extra.map((path) => merged[path]).sort(), 'the contents of the other files').toEqual(
    Object.values(copies).sort(),
  );
  for (const [path, content] of Object.entries(copies)) {
    const isNamed = extra.some((copy) => copy.startsWith(path) && merged[copy] === content);
    expect(isNamed, `whether the copy’s path starts with ${print(path)}`).toBe(true);
  }
  return extra;
}

it(
  'applies edits and new files from either side',
  story('Changes to different files do not conflict, and both sides must receive them.', (s) => {
    const local = { a: 'mine', b: 'old', c: 'new' };
    const remote = { a: 'old', b: 'theirs', d: 'new' };
    expect(merge(s, { a: 'old', b: 'old' }, local, remote)).toEqual({
      a: 'mine',
      b: 'theirs',
      c: 'new',
      d: 'new',
    });
  }),
);

it(
  'applies a deletion from either side',
  story('Without the base, a deleted file looks like a new file on the other side, and comes back.', (s) => {
    expect(merge(s, { a: 'old', b: 'old', c: 'old' }, { a: 'old' }, { b: 'old' })).toEqual({});
  }),
);

it(
  'treats similar paths as different files',
  story(
    'Deleting or editing plan1 must not touch plan10, or a file with the same name in another folder.',
    (s) => {
      const others = { plan10: 'old', Plan1: 'old', 'old/plan1': 'old' };
      const base = { plan1: 'old', ...others };
      for (const changed of [others, { ...base, plan1: 'new' }]) {
        expect(merge(s, base, changed, base)).toEqual(changed);
        expect(merge(s, base, base, changed)).toEqual(changed);
      }
    },
  ),
);

it(
  'keeps both versions when both sides have changed a file',
  story('Last write wins would silently discard an afternoon’s work.', (s) => {
    for (const base of [{ plan: 'old' }, {}] as Files[]) {
      expectFolder(
        merge(s, base, { plan: 'mine' }, { plan: 'theirs' }),
        { plan: 'theirs' },
        { plan: 'mine' },
      );
    }
  }),
);

it(
  'sees no conflict in identical changes',
  story('A laptop that crashes just after uploading finds its own edit on the server.', (s) => {
    expect(merge(s, { a: 'old' }, { a: 'new', b: 'new' }, { a: 'new', b: 'new' })).toEqual({
      a: 'new',
      b: 'new',
    });
  }),
);

it(
  'keeps an edited file that the other side has deleted',
  story('The user who deleted the file had not seen the edit.', (s) => {
    expect(merge(s, { a: 'old', b: 'old' }, { a: 'mine' }, { b: 'theirs' })).toEqual({
      a: 'mine',
      b: 'theirs',
    });
  }),
);

it(
  'does not mistake an empty file for a deleted one',
  story('Empty files such as __init__.py matter because they exist.', (s) => {
    expect(merge(s, { a: 'old' }, { a: '', b: '' }, { a: 'old', c: '' })).toEqual({ a: '', b: '', c: '' });
  }),
);

it(
  'never replaces another file with a conflicted copy',
  story('A second conflict must not destroy the work that the first one saved.', (s) => {
    const base = { plan: 'old' };
    const local = { plan: 'mine' };
    const remote = { plan: 'theirs' };
    const taken: Files = {};
    for (const round of [1, 2, 3]) {
      // Take the path that the code chose, so that it must choose another.
      const merged = merge(s, { ...taken, ...base }, { ...taken, ...local }, { ...taken, ...remote });
      const [copy = ''] = expectFolder(merged, { ...taken, ...remote }, local);
      taken[copy] = `copy ${round}`;
      for (const before of [base, { ...base, [copy]: 'old' }]) {
        expectFolder(merge(s, before, { ...local, ...taken }, remote), { ...remote, ...taken }, local);
      }
      expectFolder(merge(s, base, local, { ...remote, ...taken }), { ...remote, ...taken }, local);
      const mine = {
        ...local,
        ...Object.fromEntries(Object.keys(taken).map((path) => [path, `my ${path}`])),
      };
      expectFolder(merge(s, base, mine, { ...remote, ...taken }), { ...remote, ...taken }, mine);
    }
  }),
);

const folders = fc.dictionary(
  fc.constantFrom('plan1', 'plan10', 'Plan1', 'old/plan1'),
  fc.constantFrom('', 'x', 'y'),
  {
    noNullPrototype: true,
    size: 'max',
    maxKeys: 4,
  },
);

it(
  'loses no edit in random folders',
  property(
    {
      why: 'A saved edit must never be silently lost.',
      seed: 3,
      runs: 200,
      of: fc.tuple(folders, folders, folders),
    },
    ([base, local, remote], s) => {
      const files: Files = {};
      const copies: Files = {};
      for (const path of Object.keys({ ...local, ...remote })) {
        const changes = [...new Set([remote[path], local[path]])].filter((text) => text !== base[path]);
        const [kept, copy] = (changes.length > 0 ? changes : [base[path]]).filter(
          (text) => text !== undefined,
        );
        if (kept !== undefined) files[path] = kept;
        if (copy !== undefined) copies[path] = copy;
      }
      expectFolder(merge(s, base, local, remote), files, copies);
    },
  ),
);

it(
  'does not replace an empty file with a conflicted copy',
  story('A path is taken even if its file is empty.', (s) => {
    const local = { plan: 'mine' };
    const remote = { plan: 'theirs' };
    const [copy = ''] = expectFolder(merge(s, {}, local, remote), remote, local);
    const withEmptyFile = { ...remote, [copy]: '' };
    expectFolder(merge(s, {}, local, withEmptyFile), withEmptyFile, local);
  }),
);
