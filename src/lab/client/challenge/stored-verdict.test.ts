import { randomBytes } from 'node:crypto';
import { expect, test } from 'vitest';
import { retryingStore } from '../../../shared/browser/storage/database/retrying-store.ts';
import { memoryStore } from '../../../shared/browser/storage/database/store-fixture.ts';
import type { WorkspaceStore } from '../../../shared/browser/storage/database/store.ts';
import { exportAll, importAll } from '../../../shared/browser/storage/export/export-import.ts';
import { openJournal, tabJournal } from '../../../shared/browser/storage/journal.ts';
import { emptyResults, type DesignVerdict } from '../../../shared/browser/storage/records.ts';
import { memoryStorage } from '../../../shared/browser/storage/memory-storage.ts';
import { loadChallenge } from '../../loaders/challenges.ts';
import { judgeIdOf } from '../../loaders/judge-id.ts';
import { challengeWithHandlers } from '../../challenge/challenge-fixture.ts';
import { judge } from '../../challenge/judge.ts';
import { measureRun, type RunConfig } from '../../engine/measure.ts';
import { sheetOf } from './challenge-sheet.ts';
import { outcomeWithoutResults } from './outcome.ts';
import { failedTitles, packVerdict, unpackVerdict, type JudgedDesign } from './stored-verdict.ts';
import { storeResults } from './use-saved-results.ts';

const slug = 'challenges/blog';
const { challenge, scenarios } = await loadChallenge('blog');
const inNode = (run: RunConfig) => Promise.resolve(measureRun(run));
const judged: JudgedDesign = {
  sheet: sheetOf(challenge, challenge.start),
  own: [],
  earlier: [],
  verdict: await judge(challenge, scenarios.slice(0, 1), challenge.start, inNode),
};
const packed = (await packVerdict(judged)) ?? '';
const stored: DesignVerdict = { at: 5, judgeId: 'this', packed };

test('a verdict comes back as it was, with numbers that JSON lacks', async () => {
  expect(await unpackVerdict(stored, 'this')).toEqual(judged);
  const endless = { ...judged, verdict: { ...judged.verdict, cost: Infinity } };
  expect(await unpackVerdict({ ...stored, packed: await packVerdict(endless) }, 'this')).toEqual(endless);
});

test.each<[string, unknown]>([
  ['from another judge', { ...stored, judgeId: 'other' }],
  ['for which there was no room', { at: 5, judgeId: 'this' }],
  ['that is cut off', { ...stored, packed: packed.slice(0, -8) }],
  ['that is not text', { ...stored, packed: { stories: [] } }],
  ['in another shape', { ...stored, packed: await packVerdict({ stories: [] } as unknown as JudgedDesign) }],
])('a verdict %s is not shown, and does not stop an import', async (_, verdict) => {
  const designVerdict = verdict as DesignVerdict;
  expect(await unpackVerdict(designVerdict, 'this')).toBeUndefined();
  const from = { store: memoryStore(), local: memoryStorage() };
  const to = { store: memoryStore(), local: memoryStorage() };
  await from.store.updateResults(slug, (results) => ({ ...results, passed: ['solved'], designVerdict }));
  await importAll(await exportAll(from, new Date()), to);
  expect((await to.store.readResults(slug)).passed).toEqual(['solved']);
});

test('a huge verdict is not kept', async () => {
  expect(await packVerdict({ ...judged, note: randomBytes(500_000).toString('hex') })).toBeUndefined();
});

test.each([
  [4, 5],
  [6, 6],
])('an import of a verdict from time %i keeps that from time %i', async (at, newer) => {
  const from = { store: memoryStore(), local: memoryStorage() };
  const to = { store: memoryStore(), local: memoryStorage() };
  await from.store.updateResults(slug, (results) => ({ ...results, designVerdict: { ...stored, at } }));
  await to.store.updateResults(slug, (results) => ({ ...results, designVerdict: stored }));
  await importAll(await exportAll(from, new Date()), to);
  expect((await to.store.readResults(slug)).designVerdict).toEqual({ ...stored, at: newer });
});

test.each([
  ['room for all', Infinity, packed, 0],
  ['room only for the marks', 1_000, undefined, 0],
  ['no room', 0, undefined, 1],
])('with %s, the marks are kept and no verdict fills the journal', async (_, room, expected, entries) => {
  const database = memoryStore();
  const older = { ...stored, at: 1 };
  await database.updateResults(slug, () => ({ ...emptyResults(slug), designVerdict: older }));
  const limited: WorkspaceStore = {
    ...database,
    updateResults: (name, change) =>
      database.updateResults(name, (results) => {
        const changed = change(results);
        if (JSON.stringify(changed).length > room) throw new DOMException('no room', 'QuotaExceededError');
        return changed;
      }),
  };
  const journal = openJournal(memoryStorage(), 'waiting');
  const store = retryingStore(limited, tabJournal(journal), () => undefined);
  await store.readResults(slug);

  await storeResults(store, slug, ['solved'], stored);
  const { passed, designVerdict } = await store.readResults(slug);
  expect(passed).toEqual(['solved']);
  expect(designVerdict).toEqual({ ...stored, packed: expected });
  expect(journal.entries()).toHaveLength(entries);
  expect(JSON.stringify(journal.entries())).not.toContain('packed');
});

test('failed scenarios outlast a rejected design, until a verdict replaces them', async () => {
  const journal = openJournal(memoryStorage(), 'waiting');
  const store = retryingStore(memoryStore(), tabJournal(journal), () => undefined);
  const submit = async (state: 'failed' | 'rejected' | 'solved', titles: string[]) => {
    const scenarios = titles.map((title) => ({ id: title, title, state: 'failed' as const, missed: [] }));
    const failed = failedTitles({ state, scenarios, problems: [], marks: [] });
    await storeResults(store, slug, [], { ...stored, failed });
    return (await store.readResults(slug)).designVerdict?.failed;
  };
  expect(await submit('failed', ['Crash'])).toEqual(['Crash']);
  expect(await submit('rejected', [])).toEqual(['Crash']);
  expect(await submit('solved', [])).toEqual([]);
});

const released = challengeWithHandlers();

test.each([
  ['budget', { budget: 300 }],
  ['best cost', { bestCost: 100 }],
  ['workload', { handlers: released.handlers && { ...released.handlers, workload: 'more stories' } }],
])('marks outlast a change of the %s, and the worse verdicts that follow', async (_, change) => {
  const database = memoryStore();
  const open = () =>
    retryingStore(database, tabJournal(openJournal(memoryStorage(), 'waiting')), () => undefined);
  const marks = ['stage:only', 'solved', 'optimised'];
  const earlier = { ...stored, judgeId: await judgeIdOf(released, []) };
  await storeResults(open(), slug, marks, earlier);

  const judgeId = await judgeIdOf({ ...released, ...change }, []);
  const reopened = await open().readResults(slug);
  expect(await unpackVerdict(earlier, judgeId)).toBeUndefined();
  expect(outcomeWithoutResults(reopened.passed, 1, true).heading).toBe('Already solved and optimised');

  await storeResults(open(), slug, ['stage:only', 'solved'], { at: 6, judgeId, failed: [] });
  await storeResults(open(), slug, [], { at: 7, judgeId, failed: ['Normal load'] });
  expect(await open().readResults(slug)).toMatchObject({ passed: marks, passedAt: reopened.passedAt });
});
