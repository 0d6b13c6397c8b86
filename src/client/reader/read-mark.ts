import { partOf } from './query-required.ts';
import { markRead, readOn, unmarkRead } from '../storage/read-marks.ts';
import { notebook, notSavedYet } from '../storage/progress-storage.ts';

const asDate = new Intl.DateTimeFormat('en', { dateStyle: 'long' });

/** The button at the end of a lesson that marks it as read, in this browser. */
class ReadMark extends HTMLElement {
  connectedCallback(): void {
    this.#button.addEventListener('click', () => this.#attempt(() => this.#toggle()));
    this.#attempt(() => this.#show());
  }

  get #lesson(): string {
    return this.dataset.lesson ?? '';
  }

  get #button(): HTMLButtonElement {
    return partOf(this, 'button');
  }

  #toggle(): void {
    if (readOn(notebook, this.#lesson)) unmarkRead(notebook, this.#lesson, new Date());
    else markRead(notebook, this.#lesson, new Date());
    this.#show();
  }

  #show(): void {
    const date = readOn(notebook, this.#lesson);
    this.#button.textContent = date ? 'Mark as unread' : 'Mark as read';
    const said = date ? `Read on ${asDate.format(date)}.` : '';
    this.#say(Object.keys(notebook.waiting()).length > 0 ? `${said} ${notSavedYet}` : said);
  }

  #attempt(action: () => void): void {
    try {
      action();
    } catch {
      this.#say('This browser does not let the page store anything, so your mark could not be saved.');
    }
  }

  #say(text: string): void {
    partOf(this, '[role=status]').textContent = text;
  }
}

customElements.define('read-mark', ReadMark);
