import { databaseName } from '../../domain/storage-names.ts';

type TabMessage = 'text' | 'results';

/** What tabs tell each other: something of this kata was stored, look. */
export interface TabsChannel {
  post(message: TabMessage): void;
  /** Calls back for this kata's words, and when all that is stored may have changed. */
  listen(listener: (message: TabMessage) => void): void;
}

const allKatasChannel = databaseName;
const hasChannels = typeof BroadcastChannel !== 'undefined';

/** The line between the tabs that have this kata open; silent where the browser has none. */
export function openTabsChannel(slug: string): TabsChannel {
  if (!hasChannels) return { post: () => undefined, listen: () => undefined };
  const channel = new BroadcastChannel(`${allKatasChannel}:${slug}`);
  return {
    post: (message) => channel.postMessage(message),
    listen(listener) {
      channel.onmessage = ({ data }) => listener(data === 'results' ? 'results' : 'text');
      new BroadcastChannel(allKatasChannel).onmessage = () => {
        listener('text');
        listener('results');
      };
    },
  };
}

/** Tells every tab of the site, this one included, that what is stored was imported, erased or lost. */
export function notifyAllTabs(): void {
  if (!hasChannels) return;
  const channel = new BroadcastChannel(allKatasChannel);
  channel.postMessage('look');
  channel.close();
}
