import { formerIdsMeta, type FormerStageIds } from '../../../domain/kata/former-stages.ts';
import type { ResultsRecord } from '../records.ts';
import type { WorkspaceStore } from './store.ts';

/** The former stage IDs that the page was built with. */
export function readFormerStageIds(): FormerStageIds {
  const meta = globalThis.document?.querySelector<HTMLMetaElement>(`meta[name="${formerIdsMeta}"]`);
  return JSON.parse(meta?.content ?? '{}') as FormerStageIds;
}

/** A store in which a renamed or split stage has the pass, date and opened hints of its former IDs. */
export function withFormerStages<Store extends WorkspaceStore>(store: Store, former: FormerStageIds): Store {
  const current = (record: ResultsRecord): ResultsRecord =>
    Object.entries(former[record.slug] ?? {}).reduce(inherit, record);
  const overrides: Pick<WorkspaceStore, 'readResults' | 'updateResults' | 'listSnapshots'> = {
    readResults: async (slug) => current(await store.readResults(slug)),
    updateResults: async (slug, change) =>
      current(await store.updateResults(slug, (old) => change(current(old)))),
    listSnapshots: async (slug) =>
      (await store.listSnapshots(slug)).map((snapshot) =>
        snapshot.passed
          ? { ...snapshot, passed: current({ slug, passed: snapshot.passed, hints: {} }).passed }
          : snapshot,
      ),
  };
  return { ...store, ...overrides };
}

/** The former IDs stay in the record: a page of the old version may still read it. */
function inherit(record: ResultsRecord, [id, formerIds]: [string, readonly string[]]): ResultsRecord {
  const ids = [id, ...formerIds];
  const valuesIn = (byStage: Record<string, number> = {}): number[] =>
    Object.entries(byStage).flatMap(([stage, value]) => (ids.includes(stage) ? value : []));
  const [dates, hints] = [valuesIn(record.passedAt), valuesIn(record.hints)];
  const isPassed = ids.some((each) => record.passed.includes(each));
  return {
    ...record,
    ...(isPassed && { passed: [...new Set([...record.passed, id])] }),
    ...(dates.length > 0 && { passedAt: { ...record.passedAt, [id]: Math.min(...dates) } }),
    ...(hints.length > 0 && { hints: { ...record.hints, [id]: Math.max(...hints) } }),
  };
}
