import { siteBase } from '../../domain/address.ts';
import { refreshCourse } from './course-download.ts';
import { startWorker } from './start-worker.ts';
import { isHashed } from './sweep.ts';

/** The worker of a course at a shorter base path on the same origin controls this page until ours is installed. */
const isControlled = (): boolean =>
  navigator.serviceWorker?.controller?.scriptURL === `${location.origin}${siteBase}offline.js`;

const isFirstVisit = !isControlled();

/** Starts the service worker once the page has what it needs, and keeps this page for the next tunnel. */
async function register(): Promise<void> {
  await startWorker();
  if (isFirstVisit && isControlled()) keepPage();
  else if (isFirstVisit)
    navigator.serviceWorker.addEventListener('controllerchange', keepPage, { once: true });
  await refreshCourse();
}

/** Keeps what was asked for before the worker listened; some of it, as the editor, may still be on its way. */
function keepPage(): void {
  const keep = (url: string): void => void keepFile(url.replace(/[?#].*/, '')).catch(() => undefined);
  const listensFrom = performance.now();
  keep(location.href);
  new PerformanceObserver((loaded) => {
    for (const { name, startTime } of loaded.getEntries()) if (startTime <= listensFrom) keep(name);
  }).observe({ type: 'resource', buffered: true });
}

const seen = new Set<string>();

async function keepFile(url: string): Promise<void> {
  if (seen.has(url) || !url.startsWith(location.origin + siteBase)) return;
  seen.add(url);
  if (isHashed(url) && (await caches.match(url, { ignoreVary: true }))) return;
  await (await fetch(url)).blob(); // The worker keeps what passes through it.
}

const savesData = (navigator as { connection?: { saveData?: boolean } }).connection?.saveData ?? false;
if (import.meta.env.PROD && 'serviceWorker' in navigator && isSecureContext && !savesData) {
  const later = (act: () => void): unknown =>
    'requestIdleCallback' in globalThis ? requestIdleCallback(act, { timeout: 2_000 }) : setTimeout(act);
  const start = (): void =>
    void later(() => void register().catch(() => addEventListener('online', start, { once: true })));
  if (document.readyState === 'complete') start();
  else addEventListener('load', start, { once: true });
}
