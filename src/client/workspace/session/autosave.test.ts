import { expect, it } from 'vitest';
import type { Files } from '../../../domain/files.ts';
import { journalIn } from '../../storage/journal.ts';
import { memoryStore } from '../../storage/database/store-fixture.ts';
import type { WorkspaceStore } from '../../storage/database/store.ts';
import { createAutosave, type Autosave } from './autosave.ts';
import { createSession, recover, merge, type Session } from './session.ts';

const starter: Files = { 'a.ts': 'starter' };

/** A tab on a store that it shares with others; its timer rings when the test says so. */
interface Tab {
  autosave: Autosave;
  fireSaveTimer(): Promise<void>;
  /** Whether a save is due. */
  readonly isSaveScheduled: boolean;
  /** Lets the time pass until what failed is tried again. */
  fireRetry(): Promise<void>;
  shown: Files;
  states: Session[];
}

function fakeStorage() {
  const items = new Map<string, string>();
  return {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => void items.set(key, value),
    removeItem: (key: string) => void items.delete(key),
    key: (index: number) => [...items.keys()][index] ?? null,
    get length() {
      return items.size;
    },
  };
}

function createBrowser(store: WorkspaceStore = memoryStore(), { withoutBroadcast = false } = {}) {
  const tabs: Tab[] = [];
  const local = fakeStorage();
  const journal = (tab: string) => journalIn(() => local, 'lru-cache', tab);
  async function openTab(name: string): Promise<Tab> {
    const stored = await store.readWorkspace('lru-cache');
    const own = journal(name);
    const entries = own.find();
    const recovered = recover(createSession('lru-cache', stored, starter, 1), entries);
    let fireSaveTimer: (() => void) | undefined;
    let retryTask: (() => void) | undefined;
    const tab: Tab = {
      shown: recovered.session.files,
      states: [],
      get isSaveScheduled() {
        return fireSaveTimer !== undefined;
      },
      async fireSaveTimer() {
        const work = fireSaveTimer;
        fireSaveTimer = undefined;
        work?.();
        await settle();
      },
      async fireRetry() {
        const work = retryTask;
        retryTask = undefined;
        work?.();
        await settle();
      },
      autosave: createAutosave(recovered.session, {
        store,
        journal: own,
        retry: { start: (work) => (retryTask ??= work), cancel: () => (retryTask = undefined) },
        timer: { start: (work) => (fireSaveTimer ??= work), cancel: () => (fireSaveTimer = undefined) },
        now: () => 1_000,
        notifyTabs: () =>
          tabs.filter((each) => each !== tab && !withoutBroadcast).forEach((each) => void each.autosave.sync()),
        onState(session, adopted) {
          tab.states.push(session);
          if (adopted) tab.shown = session.files;
        },
      }),
    };
    for (const snapshot of recovered.snapshots) await tab.autosave.saveSnapshot(snapshot.files, 'unsaved');
    entries.forEach(own.take);
    tabs.push(tab);
    return tab;
  }
  return { store, openTab };
}

/** Lets everything that was begun go on until it waits for a timer. */
async function settle(): Promise<void> {
  for (let turn = 0; turn < 50; turn += 1) await Promise.resolve();
}

it('saves an edit, and a new tab begins with it', async () => {
  const { openTab } = createBrowser();
  const tab = await openTab('one');
  tab.autosave.edit('a.ts', 'mine');
  await tab.fireSaveTimer();
  expect((await openTab('two')).shown).toEqual({ 'a.ts': 'mine' });
});

it('writes nothing before the first edit', async () => {
  const { store, openTab } = createBrowser();
  await (await openTab('one')).autosave.flush();
  expect(await store.readWorkspace('lru-cache')).toBeUndefined();
});

it('shows another tab’s text when this tab has no edits', async () => {
  const { openTab } = createBrowser();
  const one = await openTab('one');
  const two = await openTab('two');
  one.autosave.edit('a.ts', 'from one');
  await one.fireSaveTimer();
  await settle();
  expect(two.shown).toEqual({ 'a.ts': 'from one' });
  expect(two.autosave.session.conflict).toBeUndefined();
});

async function conflictingTabs() {
  const browser = createBrowser();
  const one = await browser.openTab('one');
  const two = await browser.openTab('two');
  two.autosave.edit('a.ts', 'from two');
  one.autosave.edit('a.ts', 'from one');
  await one.fireSaveTimer();
  await two.fireSaveTimer();
  return { ...browser, one, two };
}

it('asks when both tabs have edits, and overwrites neither text meanwhile', async () => {
  const { store, two } = await conflictingTabs();
  expect(two.autosave.session.conflict?.files).toEqual({ 'a.ts': 'from one' });
  two.autosave.edit('a.ts', 'from two, more');
  await two.fireSaveTimer();
  expect((await store.readWorkspace('lru-cache'))?.files).toEqual({ 'a.ts': 'from one' });
  expect(two.isSaveScheduled).toBe(false);
});

it('loses neither text if the browser crashes before the choice', async () => {
  const { store, openTab, two } = await conflictingTabs();
  two.autosave.edit('a.ts', 'from two, more');
  await two.fireSaveTimer();
  expect((await openTab('three')).shown).toEqual({ 'a.ts': 'from one' });
  expect(await store.listSnapshots('lru-cache')).toMatchObject([
    { files: { 'a.ts': 'from two, more' }, reason: 'unsaved' },
  ]);
});

it('saves on top of a text that another tab has only stored again, even without word from it', async () => {
  const { store, openTab } = createBrowser(memoryStore(), { withoutBroadcast: true });
  const [one, two] = [await openTab('one'), await openTab('two')];
  two.autosave.edit('a.ts', 'mine');
  one.autosave.acceptVersion(2);
  await one.autosave.flush();
  await two.fireSaveTimer();
  await two.fireSaveTimer();
  expect((await store.readWorkspace('lru-cache'))?.files).toEqual({ 'a.ts': 'mine' });
});

it('takes no news that are older than what it knows', () => {
  const record = (revision: number, text: string) => ({
    slug: 'lru-cache',
    files: { 'a.ts': text },
    kataVersion: 1,
    revision,
    updatedAt: 0,
  });
  const session = createSession('lru-cache', record(3, 'third'), starter, 1);
  expect(merge(session, record(2, 'second'))).toBe(session);
});

it('keeps the other text as a copy when mine is chosen, and the other tab follows', async () => {
  const { store, one, two } = await conflictingTabs();
  await two.autosave.resolve('mine');
  await settle();
  expect((await store.readWorkspace('lru-cache'))?.files).toEqual({ 'a.ts': 'from two' });
  expect(one.shown).toEqual({ 'a.ts': 'from two' });
  expect(await store.listSnapshots('lru-cache')).toMatchObject([
    { files: { 'a.ts': 'from one' }, reason: 'other-tab' },
  ]);
});

it('keeps my text as a copy when theirs is taken, even the letters typed while it is being kept', async () => {
  const { store, two } = await conflictingTabs();
  const resolving = two.autosave.resolve('theirs');
  two.autosave.edit('a.ts', 'from two, and a word');
  await resolving;
  expect(two.shown).toEqual({ 'a.ts': 'from one' });
  const snapshots = await store.listSnapshots('lru-cache');
  expect(snapshots[0]).toMatchObject({ files: { 'a.ts': 'from two, and a word' }, reason: 'this-tab' });
});

it('does not ask when both tabs come to the same text', async () => {
  const { openTab } = createBrowser();
  const [one, two] = [await openTab('one'), await openTab('two')];
  one.autosave.edit('a.ts', 'same');
  two.autosave.edit('a.ts', 'same');
  await one.fireSaveTimer();
  await two.fireSaveTimer();
  await settle();
  expect(two.autosave.session.conflict).toBeUndefined();
});

it('keeps edits made while a save is under way', async () => {
  const { store, openTab } = createBrowser();
  const tab = await openTab('one');
  tab.autosave.edit('a.ts', 'first');
  const saving = tab.autosave.flush();
  tab.autosave.edit('a.ts', 'second');
  await saving;
  await tab.fireSaveTimer();
  expect((await store.readWorkspace('lru-cache'))?.files).toEqual({ 'a.ts': 'second' });
});

/** A world whose storage has no room until `free` is called. */
function createFullBrowser() {
  const store = memoryStore();
  let full = true;
  const saveWorkspace: WorkspaceStore['saveWorkspace'] = (record, expected) =>
    full
      ? Promise.reject(new DOMException('no room', 'QuotaExceededError'))
      : store.saveWorkspace(record, expected);
  return { ...createBrowser({ ...store, saveWorkspace }), free: () => (full = false) };
}

it('says that the storage is full, goes on, and saves by itself once there is room', async () => {
  const { store, openTab, free } = createFullBrowser();
  const tab = await openTab('one');
  tab.autosave.edit('a.ts', 'mine');
  await tab.fireSaveTimer();
  await tab.fireRetry();
  expect(tab.autosave.session).toMatchObject({ storageProblem: 'full', files: { 'a.ts': 'mine' } });
  free();
  await tab.fireRetry();
  expect(tab.autosave.session.storageProblem).toBeUndefined();
  expect((await store.readWorkspace('lru-cache'))?.files).toEqual({ 'a.ts': 'mine' });
});

it('finds what a crashed tab had no room for, even if the next tab has none either', async () => {
  const { openTab } = createFullBrowser();
  const tab = await openTab('one');
  tab.autosave.edit('a.ts', 'mine');
  await tab.fireSaveTimer();
  expect((await openTab('two')).shown).toEqual({ 'a.ts': 'mine' });
  expect((await openTab('three')).shown).toEqual({ 'a.ts': 'mine' });
});

it('says that the text is erased, and saves it again only when it is edited or when that is wished', async () => {
  const { store, openTab } = createBrowser();
  const tab = await openTab('one');
  const erase = () => store.updateAll(() => ({ workspaces: [], results: [], snapshots: [] }));
  const stored = async () => (await store.readWorkspace('lru-cache'))?.files;
  tab.autosave.edit('a.ts', 'mine');
  await tab.fireSaveTimer();
  await erase();
  await tab.autosave.sync();
  tab.autosave.leave();
  await settle();
  expect([tab.autosave.session.storageProblem, await stored()]).toEqual(['erased', undefined]);
  await tab.autosave.flush('again');
  expect([tab.autosave.session.storageProblem, await stored()]).toEqual([undefined, { 'a.ts': 'mine' }]);
  await erase();
  await tab.autosave.sync();
  tab.autosave.edit('a.ts', 'more');
  await tab.fireSaveTimer();
  expect(await stored()).toEqual({ 'a.ts': 'more' });
});

it('does not replace a text of which no copy could be kept', async () => {
  const { openTab } = createBrowser({ ...memoryStore(), addSnapshot: () => Promise.reject(new Error('disk')) });
  const tab = await openTab('one');
  tab.autosave.edit('a.ts', 'mine');
  expect(await tab.autosave.replace(starter, 1, 'reset')).toBe(false);
  expect(tab.autosave.session).toMatchObject({ storageProblem: 'failed', files: { 'a.ts': 'mine' } });
});

it('finds again what a closing tab could not save', async () => {
  const browser = createBrowser({ ...memoryStore(), saveWorkspace: () => new Promise(() => {}) });
  const tab = await browser.openTab('one');
  tab.autosave.edit('a.ts', 'last words');
  tab.autosave.leave();
  expect((await browser.openTab('two')).shown).toEqual({ 'a.ts': 'last words' });
});

it('keeps last words as a copy when somebody has saved since', () => {
  const saved = { slug: 'lru-cache', files: { 'a.ts': 'saved' }, kataVersion: 1, revision: 2, updatedAt: 0 };
  const unsaved = { files: { 'a.ts': 'last words' }, base: 1, kataVersion: 1 };
  const { session, snapshots } = recover(createSession('lru-cache', saved, starter, 1), [unsaved]);
  expect(session.files).toEqual({ 'a.ts': 'saved' });
  expect(snapshots).toEqual([unsaved]);
});

it('restores the latest text in the journal when the database was lost', () => {
  const [older, newer] = [3, 8].map((base) => ({ files: { 'a.ts': `text ${base}` }, base, kataVersion: 1 }));
  const { session, snapshots } = recover(
    createSession('lru-cache', undefined, starter, 1),
    [older, newer].flatMap((each) => each ?? []),
  );
  expect(session.files).toEqual({ 'a.ts': 'text 8' });
  expect(snapshots).toEqual([older]);
});

it('keeps a learner’s code at a new version of the kata, and adds the files that it brings', () => {
  const mine = { slug: 'lru-cache', files: { 'a.ts': 'mine' }, kataVersion: 1, revision: 4, updatedAt: 0 };
  const session = createSession('lru-cache', mine, { 'a.ts': 'new starter', 'b.ts': 'new file' }, 2);
  expect(session.files).toEqual({ 'a.ts': 'mine', 'b.ts': 'new file' });
  expect(session.kataVersion).toBe(1);
});
