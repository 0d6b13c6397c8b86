import { siteAddress } from '../../domain/address.ts';
import { partOf } from '../reader/query-required.ts';
import { courseSize, forgetCourse, isCourseKept, keepCourse, keptPages } from './course-download.ts';
import { startWorker } from './start-worker.ts';

const whole = 'The whole course is on this device. It is kept up to date when you are online.';

/** Fetches the whole course on request, and lists the pages that are here. Its markup is in `KeepCourse.astro`. */
class KeepCourse extends HTMLElement {
  #fetching: AbortController | undefined;

  connectedCallback(): void {
    if (!('caches' in globalThis)) {
      this.#say('This browser keeps pages only if they come over https.');
      return;
    }
    partOf(this, '.keep-start').addEventListener('click', () => void this.#keep());
    partOf(this, '.keep-stop').addEventListener('click', () => this.#fetching?.abort());
    partOf(this, '.keep-forget').addEventListener(
      'click',
      () => void forgetCourse().then(() => this.#show()),
    );
    void this.#show();
  }

  async #show(): Promise<void> {
    // Without a network, this page answers for those that are not here.
    const isHere = location.pathname === siteAddress('/offline/');
    const [isKept, pages] = await Promise.all([isCourseKept(), keptPages()]);
    // Without a network nobody knows the size, and nothing can be fetched.
    const bytes = isKept ? 0 : await courseSize().catch(() => undefined);
    partOf(this, '.keep-buttons').hidden = false;
    partOf(this, '.keep-start').hidden = isKept || bytes === undefined;
    partOf(this, '.keep-forget').hidden = pages.length === 0;
    if (isKept) this.#say(whole);
    else if (bytes === undefined)
      this.#say(`There is no network now. ${isHere ? '' : 'This page is not on this device. '}These are:`);
    else this.#say(`The whole course, with its editor and every kata, takes ${megabytes(bytes)} MB here.`);
    this.#list(isKept ? [] : pages);
  }

  async #keep(): Promise<void> {
    const bar = partOf<HTMLProgressElement>(this, 'progress');
    const [start, stop] = [partOf(this, '.keep-start'), partOf(this, '.keep-stop')];
    this.#fetching = new AbortController();
    bar.hidden = stop.hidden = false;
    start.hidden = true;
    this.#say('Fetching the course. You can go on reading in another tab.');
    try {
      await startWorker(); // it has not started by itself for those who save data
      await keepCourse((share) => (bar.value = share), this.#fetching.signal);
      await this.#show();
    } catch (error) {
      this.#say(this.#fetching.signal.aborted ? 'Stopped.' : whyNotKept(error as Error));
      start.hidden = false;
    } finally {
      bar.hidden = stop.hidden = true;
    }
  }

  #list(pages: readonly { path: string; title: string }[]): void {
    const section = partOf(this, '.keep-pages');
    section.hidden = pages.length === 0;
    const lines = pages.map(({ path, title }) => {
      const line = document.createElement('li');
      const link = line.appendChild(document.createElement('a'));
      link.href = path;
      link.textContent = title;
      return line;
    });
    partOf(section, 'ul').replaceChildren(...lines);
  }

  #say(text: string): void {
    partOf(this, '.keep-said').textContent = text;
  }
}

const whyNotKept = ({ name }: Error): string =>
  name === 'QuotaExceededError'
    ? 'This browser has no room for the whole course.'
    : 'Not all of it could be fetched. Go on when the network is back.';

const megabytes = (bytes: number): string => String(Math.max(1, Math.round(bytes / 1e6)));

customElements.define('keep-course', KeepCourse);
