import type { ClientDirective } from 'astro';
import { fetchWithImports } from '../../loading/fetch-modules.ts';
import { loadWithRetry } from '../../loading/load-with-retry.ts';
import { say, takeBack } from './note.ts';

/**
 * Lets Astro import an island only once its files have come, so that it starts in place when the network is back. Astro
 * allows no integration to replace `client:visible` and the like, so they are wrapped as the page puts them into `Astro`.
 */
export function waitForIslands(): void {
  const set = (all: object, name: string, directive: ClientDirective): boolean =>
    Reflect.set(all, name, patient(directive));
  Object.assign(globalThis, { Astro: new Proxy({}, { set }) });
}

function patient(directive: ClientDirective): ClientDirective {
  return (load, options, island) => directive(() => untilFetched(island).then(load), options, island);
}

async function untilFetched(island: HTMLElement): Promise<void> {
  const what = island.closest('figure') ? 'A figure' : 'The interactive part of this page';
  await loadWithRetry(
    what,
    () => fetchScripts(island),
    (trouble) => say(island, trouble),
  );
  takeBack(island);
}

async function fetchScripts(island: HTMLElement): Promise<void> {
  const paths = ['component-url', 'renderer-url'].flatMap((name) => island.getAttribute(name) ?? []);
  const seen = new Set<string>();
  await Promise.all(paths.map((path) => fetchWithImports(new URL(path, location.href), seen)));
}
