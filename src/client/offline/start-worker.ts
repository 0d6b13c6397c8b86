import { siteBase } from '../../domain/address.ts';

/** Resolves once the service worker answers for the site; rejects if it could not fetch its files. */
export async function startWorker(): Promise<void> {
  const { active, installing } = await navigator.serviceWorker.register(`${siteBase}offline.js`, {
    scope: siteBase,
  });
  if (active) return;
  await new Promise((resolve, reject) => {
    void navigator.serviceWorker.ready.then(resolve);
    installing?.addEventListener('statechange', () => {
      if (installing.state === 'redundant') reject(new Error('The service worker could not be installed.'));
    });
  });
}
