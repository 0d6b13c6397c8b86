import { expect, it } from 'vitest';
import { notifyAllTabs, openTabsChannel } from './tabs-channel.ts';

it('tells a tab about changes to its own kata, and about changes to everything', async () => {
  const heard: string[] = [];
  openTabsChannel('cache').listen((message) => heard.push(message));
  openTabsChannel('queue').post('text');
  openTabsChannel('cache').post('results');
  await expect.poll(() => heard).toEqual(['results']);
  notifyAllTabs();
  await expect.poll(() => heard).toEqual(['results', 'text', 'results']);
});
