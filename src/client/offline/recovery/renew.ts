import { renewal } from '../../loading/renewal.ts';
import { tabItem } from '../../storage/tab-item.ts';
import { isHashed } from '../sweep.ts';
import { isHeld, isQuiet } from './hands.ts';
import { button, isShown, say, takeBack } from './note.ts';

const [mostReloads, calmMs, lookMs, longestPauseMs] = [3, 30_000, 1_000, 10_000];
const reloads = tabItem<number>('second-chances');

const missing = 'Some parts of this page could not be loaded.';
const words = {
  waiting: `${missing} The page keeps trying, and will load itself again in a quiet moment.`,
  held: `${missing} The page will load itself again when you have finished here.`,
  helpless: missing,
};

type Host = 'ready' | 'away' | 'without the page';

const wishes = new Set<object>();
/** The page's own scripts and styles that have failed. */
const lost = new Set<string>();
let isWaiting = false;
let said: keyof typeof words | undefined;

/** Reloads a page that only this can mend (`src/client/loading/renewal.ts`), once the host answers and nobody is using the page. */
export function renewWhenNeeded(): void {
  addEventListener(renewal.wanted, (event) => wish((event as CustomEvent<AbortSignal | null>).detail));
  addEventListener('astro:hydration-error', () => wish());
  addEventListener('error', noteLost, true);
  setTimeout(() => isWaiting || reloads.keep(undefined), calmMs);
}

function noteLost({ target }: Event): void {
  const isStyle = target instanceof HTMLLinkElement && target.rel === 'stylesheet';
  const url = isStyle ? target.href : target instanceof HTMLScriptElement ? target.src : '';
  if (!isHashed(url)) return; // Not the site's: an extension or the host has put it there.
  lost.add(url);
  wish();
}

function wish(signal?: AbortSignal | null): void {
  wishes.add(signal ?? document);
  signal?.addEventListener('abort', () => {
    wishes.delete(signal);
    if (wishes.size === 0) tell(undefined);
  });
  if (!isWaiting) void renew();
}

async function renew(): Promise<void> {
  isWaiting = true;
  if (!document.body) await new Promise((resolve) => addEventListener('DOMContentLoaded', resolve));
  const before = reloads.read() ?? 0;
  // It is not the network; or nothing can be counted, nor taken along.
  const isHelpless = before >= mostReloads || !reloads.keep(before);
  let pauseMs = lookMs * 2 ** before;
  let host: Host | undefined;
  while (wishes.size > 0) {
    tell(isHelpless || host === 'without the page' ? 'helpless' : isHeld() ? 'held' : 'waiting');
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
    if (isHelpless || !isSafe()) continue;
    host = await askHost();
    if (host !== 'ready') pauseMs = Math.min(2 * pauseMs, longestPauseMs);
    else if (isSafe() && reloads.keep(before + 1)) return reload();
  }
  isWaiting = false;
}

/** Who has closed the note does not want it now: it waits until they look at another tab. */
const isSafe = (): boolean => wishes.size > 0 && (isShown() || document.hidden) && isQuiet() && !isHeld();

function reload(): void {
  dispatchEvent(new Event(renewal.begun));
  location.reload();
}

function tell(state: typeof said): void {
  if (state === undefined) takeBack(document);
  else if (state !== said && (said === undefined || isShown()))
    say(document, words[state], ...(state === 'waiting' ? [] : [button('Reload now', reload)]));
  said = state;
}

/** A file that is gone is no obstacle: after a deployment, the new page names others. */
async function askHost(): Promise<Host> {
  const [page, ...files] = await Promise.all([location.href, ...lost].map(statusOf));
  if (page === 404) return 'without the page';
  return page === 200 && files.every((status) => status < 500) ? 'ready' : 'away';
}

/** The service worker lets `no-store` pass. */
const statusOf = (url: string): Promise<number> =>
  fetch(url, { method: 'HEAD', cache: 'no-store', signal: AbortSignal.timeout(longestPauseMs) }).then(
    ({ status }) => status,
    () => Infinity,
  );
