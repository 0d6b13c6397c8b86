import { databaseName } from './storage-names.ts';

type TabMessage = 'text' | 'results';

/** Tells other tabs that a kata's code (`text`) or results have changed in storage. */
export interface TabsChannel {
  post(message: TabMessage): void;
  /** Calls `listener` for this kata's messages, and with both messages after `notifyAllTabs`. */
  listen(listener: (message: TabMessage) => void): void;
}

const allKatasChannel = databaseName;
const hasChannels = typeof BroadcastChannel !== 'undefined';

/** Does nothing in a browser without `BroadcastChannel`. */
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

/** Tells every tab, including this one, that the stored data was imported, erased or lost. */
export function notifyAllTabs(): void {
  if (!hasChannels) return;
  const channel = new BroadcastChannel(allKatasChannel);
  channel.postMessage('look');
  channel.close();
}
