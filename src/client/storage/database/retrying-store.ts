import type { Timer } from '../../workspace/session/timer.ts';
import { mergeResults } from '../merge-results.ts';
import { emptyResults, type WorkRecords, type ResultsRecord, type Snapshot } from '../records.ts';
import type { WorkspaceStore } from './store.ts';
import { storageProblemOf, type StorageProblem } from '../storage-problem.ts';
import { isNothing, nothing, type Waiting, type WaitingRoom } from '../outbox.ts';

/**
 * A store for times in which storage fails: verdicts and copies that it does not take wait, and are stored by themselves
 * once it does. Until then they are in all that is read. Texts are the autosave's, which does the same for them.
 */
export interface RetryingStore extends WorkspaceStore {
  /** Calls back now and whenever it changes why something waits; undefined: nothing does. */
  onProblem(listener: (trouble: StorageProblem | undefined) => void): void;
  /** True while something is in this tab's memory only. */
  hasUnsavedWrites(): boolean;
}

interface PatientParts {
  room: WaitingRoom;
  /** Rings when it is time to try again. */
  timer: Timer;
}

const isSame = (one: Snapshot, other: Snapshot): boolean =>
  one.at === other.at && one.reason === other.reason && one.slug === other.slug;

export function retryingStore(store: WorkspaceStore, { room, timer }: PatientParts): RetryingStore {
  let waiting = room.find();
  let isSafe = true;
  let trouble: StorageProblem | undefined;
  const listeners: ((trouble: StorageProblem | undefined) => void)[] = [];
  /** What was last seen of each kata, to go on from while nothing can be read. */
  const seen = new Map<string, ResultsRecord>();

  const say = (next: StorageProblem | undefined): void => {
    if (next === trouble) return;
    trouble = next;
    for (const listener of listeners) listener(next);
  };
  const withWaiting = (record: ResultsRecord): ResultsRecord => {
    const whole = waiting.results.filter(({ slug }) => slug === record.slug).reduce(mergeResults, record);
    seen.set(record.slug, whole);
    return whole;
  };
  /** Notes what waits now; false if only this tab knows of it. */
  const wait = (next: Partial<Waiting>): boolean => {
    waiting = { ...waiting, ...next };
    if (!isNothing(waiting)) timer.start(() => void settle());
    isSafe = room.keep(waiting) || isNothing(waiting);
    return isSafe;
  };

  let settling: Promise<void> | undefined;
  const settle = (): Promise<void> => (settling ??= storeAll().finally(() => (settling = undefined)));
  /** Stores what waits, one after another; each leaves its place only when it is stored. */
  const storeAll = async (): Promise<void> => {
    if (room.isErased()) waiting = nothing;
    try {
      for (const record of waiting.results) {
        await store.updateResults(record.slug, (stored) => mergeResults(stored, record));
        wait({ results: waiting.results.filter((each) => each !== record) });
      }
      for (const snapshot of waiting.snapshots) {
        const kept = await store.listSnapshots(snapshot.slug);
        if (!kept.some((each) => isSame(each, snapshot))) await store.addSnapshot(snapshot);
        wait({ snapshots: waiting.snapshots.filter((each) => each !== snapshot) });
      }
      if (isNothing(waiting)) say(undefined);
    } catch (error) {
      say(storageProblemOf(error));
      timer.start(() => void settle());
    }
  };
  if (!isNothing(waiting)) timer.start(() => void settle());

  return {
    readWorkspace: store.readWorkspace,
    saveWorkspace: store.saveWorkspace,
    readResults: async (slug) => withWaiting(await store.readResults(slug)),
    async updateResults(slug, change) {
      try {
        return withWaiting(await store.updateResults(slug, change));
      } catch (error) {
        const changed = change(seen.get(slug) ?? emptyResults(slug));
        seen.set(slug, changed);
        wait({ results: [...waiting.results.filter((each) => each.slug !== slug), changed] });
        say(storageProblemOf(error));
        return changed;
      }
    },
    async listSnapshots(slug) {
      const own = waiting.snapshots.filter((each) => each.slug === slug);
      return [
        ...own.map((each, index) => ({ ...each, id: -1 - index })).reverse(),
        ...(await store.listSnapshots(slug)),
      ];
    },
    async addSnapshot(snapshot) {
      if (waiting.snapshots.length > 0) await settle(); // copies are listed in the order in which they are stored
      try {
        await store.addSnapshot(snapshot);
      } catch (error) {
        const before = waiting.snapshots;
        const isKept = wait({ snapshots: [...before, snapshot] });
        say(storageProblemOf(error));
        // Whoever is about to replace this text must not: it would be in this tab's memory only.
        if (isKept) return;
        if (snapshot.reason !== 'submit') wait({ snapshots: before });
        throw error;
      }
    },
    async readAll() {
      return whole(await store.readAll(), waiting);
    },
    async updateAll(change) {
      const changed = await store.updateAll((stored) => change(whole(stored, waiting)));
      wait(nothing);
      say(undefined);
      return changed;
    },
    onProblem(listener) {
      listeners.push(listener);
      listener(trouble);
    },
    hasUnsavedWrites: () => !isSafe,
  };
}

const whole = ({ workspaces, results, snapshots }: WorkRecords, waiting: Waiting): WorkRecords => {
  const merged = new Map(results.map((record) => [record.slug, record]));
  for (const record of waiting.results) {
    merged.set(record.slug, mergeResults(merged.get(record.slug) ?? emptyResults(record.slug), record));
  }
  return { workspaces, results: [...merged.values()], snapshots: [...snapshots, ...waiting.snapshots] };
};
