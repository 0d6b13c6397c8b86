import { signal, type ReadonlySignal } from '@preact/signals';
import type { PageData } from '../page-data.ts';
import { openStore } from '../../storage/open.ts';
import { noResults, type ResultsRecord } from '../../storage/records.ts';
import type { WorkspaceStore } from '../../storage/store.ts';
import type { TabsChannel } from '../../storage/tabs-channel.ts';
import type { Trouble } from '../../storage/storage-error.ts';
import type { Notices } from './notices.ts';
import { openText, saveOnLeaving, type Text } from './text.ts';

const copiesFound = 'A tab was closed before its code was saved. You can find that code in the history.';

/** What is stored of a kata. */
export interface Stored {
  store: WorkspaceStore;
  text: Text;
  results: ResultsRecord;
  /** Why verdicts or copies wait to be stored. */
  trouble: ReadonlySignal<Trouble | undefined>;
}

/** Opens it. Where the storage fails, work begins all the same, and is stored once that can be done. */
export async function openStored(data: PageData, channel: TabsChannel, notices: Notices): Promise<Stored> {
  const store = openStore();
  const { slug } = data.kata;
  const results = await store.readResults(slug).catch(() => noResults(slug));
  const text = await openText(data, store, channel);
  const trouble = signal<Trouble | undefined>();
  store.onTrouble((next) => (trouble.value = next));
  if (text.copiesFound > 0) notices.say({ text: copiesFound });
  saveOnLeaving(text, store);
  return { store, text, results, trouble };
}
