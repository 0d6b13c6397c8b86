import { siteUrl } from '../../domain/site/url.ts';
import { queryRequired } from '../reader/query-required.ts';
import {
  remainingBytes,
  clearCachedCourse,
  isCourseDownloaded,
  downloadCourse,
  cachedPages,
} from './course-download.ts';
import { startServiceWorker } from './start-worker.ts';

const downloadedMessage = 'The whole course is on this device. It is kept up to date when you are online.';

/** Downloads the whole course on request and lists the cached pages. Its markup is in `OfflineDownload.astro`. */
class KeepCourse extends HTMLElement {
  #controller: AbortController | undefined;

  connectedCallback(): void {
    if (!('caches' in globalThis)) {
      this.#setStatus('This browser keeps pages only if they come over https.');
      return;
    }
    queryRequired(this, '.keep-start').addEventListener('click', () => void this.#download());
    queryRequired(this, '.keep-stop').addEventListener('click', () => this.#controller?.abort());
    queryRequired(this, '.keep-forget').addEventListener(
      'click',
      () => void clearCachedCourse().then(() => this.#render()),
    );
    void this.#render();
  }

  async #render(): Promise<void> {
    // Offline, the service worker serves this page in place of any page that is not cached.
    const isOfflinePage = location.pathname === siteUrl('/offline/');
    const [isDownloaded, pages] = await Promise.all([isCourseDownloaded(), cachedPages()]);
    // Offline, the size is unknown and nothing can be downloaded.
    const bytes = isDownloaded ? 0 : await remainingBytes().catch(() => undefined);
    queryRequired(this, '.keep-buttons').hidden = false;
    queryRequired(this, '.keep-start').hidden = isDownloaded || bytes === undefined;
    queryRequired(this, '.keep-forget').hidden = pages.length === 0;
    if (isDownloaded) this.#setStatus(downloadedMessage);
    else if (bytes === undefined)
      this.#setStatus(
        `There is no network now. ${isOfflinePage ? '' : 'This page is not on this device. '}These are:`,
      );
    else
      this.#setStatus(`The whole course, with its editor and every kata, takes ${megabytes(bytes)} MB here.`);
    this.#listPages(isDownloaded ? [] : pages);
  }

  async #download(): Promise<void> {
    const bar = queryRequired<HTMLProgressElement>(this, 'progress');
    const [start, stop] = [queryRequired(this, '.keep-start'), queryRequired(this, '.keep-stop')];
    this.#controller = new AbortController();
    bar.hidden = stop.hidden = false;
    start.hidden = true;
    this.#setStatus('Fetching the course. You can go on reading in another tab.');
    try {
      await startServiceWorker(); // It does not start automatically in data saver mode.
      await downloadCourse((fraction) => (bar.value = fraction), this.#controller.signal);
      await this.#render();
    } catch (error) {
      this.#setStatus(this.#controller.signal.aborted ? 'Stopped.' : describeFailure(error as Error));
      start.hidden = false;
    } finally {
      bar.hidden = stop.hidden = true;
    }
  }

  #listPages(pages: readonly { path: string; title: string }[]): void {
    const section = queryRequired(this, '.keep-pages');
    section.hidden = pages.length === 0;
    const items = pages.map(({ path, title }) => {
      const item = document.createElement('li');
      const link = item.appendChild(document.createElement('a'));
      link.href = path;
      link.textContent = title;
      return item;
    });
    queryRequired(section, 'ul').replaceChildren(...items);
  }

  #setStatus(text: string): void {
    queryRequired(this, '.keep-said').textContent = text;
  }
}

const describeFailure = ({ name }: Error): string =>
  name === 'QuotaExceededError'
    ? 'This browser has no room for the whole course.'
    : 'Not all of it could be fetched. Go on when the network is back.';

const megabytes = (bytes: number): string => String(Math.max(1, Math.round(bytes / 1e6)));

customElements.define('keep-course', KeepCourse);
