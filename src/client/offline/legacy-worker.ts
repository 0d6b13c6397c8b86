/**
 * The service worker of storage format 1 deletes the learner's database when it creates Workbox's own, after it has cached
 * its first file. If that file is the page that is loading now, creating Workbox's database first prevents the deletion.
 */
export function protectLegacyDatabase(): void {
  if (!navigator.serviceWorker?.controller) return;
  const request = indexedDB.open('workbox-expiration');
  request.onupgradeneeded = () => {
    const entries = request.result.createObjectStore('cache-entries', { keyPath: 'id' });
    for (const field of ['cacheName', 'timestamp']) entries.createIndex(field, field);
  };
  request.onsuccess = () => request.result.close();
}
