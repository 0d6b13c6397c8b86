/** Inlined in the head of every page: it must run before any other script, and even when no other script loads. */
import { installReloadBanner } from '../loading/reload-banner.ts';
import { followErasures } from '../storage/erasure.ts';
import { migrateKeys } from '../storage/legacy-keys.ts';

/**
 * The service worker of storage format 1 deletes the learner's database when it creates Workbox's own, after it has cached
 * its first file. If that file is the page that is loading now, creating Workbox's database first prevents the deletion.
 */
function protectLegacyDatabase(): void {
  if (!navigator.serviceWorker?.controller) return;
  const request = indexedDB.open('workbox-expiration');
  request.onupgradeneeded = () => {
    const entries = request.result.createObjectStore('cache-entries', { keyPath: 'id' });
    for (const field of ['cacheName', 'timestamp']) entries.createIndex(field, field);
  };
  request.onsuccess = () => request.result.close();
}

const migrations = [
  protectLegacyDatabase,
  () => migrateKeys(localStorage),
  () => migrateKeys(sessionStorage),
];
for (const migrate of migrations) {
  try {
    migrate();
  } catch {
    // Storage is blocked or full: the next page retries.
  }
}
followErasures();
installReloadBanner();
