import { databaseName } from '../../domain/storage-names.ts';

type Word = 'text' | 'results';

/** What tabs tell each other: something of this kata was stored, look. */
export interface TabsChannel {
  tell(what: Word): void;
  /** Calls back for this kata's words, and when all that is stored may have changed. */
  listen(onWord: (what: Word) => void): void;
}

const everything = databaseName;
const hasChannels = typeof BroadcastChannel !== 'undefined';

/** The line between the tabs that have this kata open; silent where the browser has none. */
export function openTabsChannel(slug: string): TabsChannel {
  if (!hasChannels) return { tell: () => undefined, listen: () => undefined };
  const channel = new BroadcastChannel(`${everything}:${slug}`);
  return {
    tell: (what) => channel.postMessage(what),
    listen(onWord) {
      channel.onmessage = ({ data }) => onWord(data === 'results' ? 'results' : 'text');
      new BroadcastChannel(everything).onmessage = () => {
        onWord('text');
        onWord('results');
      };
    },
  };
}

/** Tells every tab of the site, this one included, that what is stored was imported, erased or lost. */
export function tellAllTabs(): void {
  if (!hasChannels) return;
  const channel = new BroadcastChannel(everything);
  channel.postMessage('look');
  channel.close();
}
