import { siteAddress } from '../../../domain/address.ts';
import type { SearchRecord } from '../../../domain/search-record.ts';
import { once } from '../../../domain/once.ts';
import { loadWithRetry } from '../../loading/load-with-retry.ts';
import { fetchSiteJson } from '../../loading/fetch-file.ts';
import { partOf } from '../query-required.ts';
import { isPageShortcut } from '../site-keys.ts';
import type { SearchResult, SearchIndex } from './search-index.ts';

/** Fetches what can be searched, once it is wanted; rejects if it is not to be had, and the next call tries again. */
const loadSearchIndex = once(async (): Promise<SearchIndex> => {
  const [{ createSearchIndex }, records] = await Promise.all([
    import('./search-index.ts'),
    fetchSiteJson<SearchRecord[]>('search.json'),
  ]);
  return createSearchIndex(records);
});

/** More are counted, not shown. */
const maxResults = 12;

/** The site's search: `/` or its button opens it, arrows go through the results. Its markup is in `SiteSearch.astro`. */
class SiteSearch extends HTMLElement {
  #loading: AbortController | undefined;

  connectedCallback(): void {
    partOf(this, '.search-open').addEventListener('click', () => this.#open());
    document.addEventListener('keydown', (event) => this.#onSlash(event));
    this.#input.addEventListener('input', () => void this.#search());
    this.#dialog.addEventListener('keydown', (event) => this.#onKey(event));
    this.#dialog.addEventListener('click', ({ target }) => {
      // The backdrop belongs to the dialog; a link within this page leaves the dialog open by itself.
      if (target === this.#dialog || (target as Element).closest('a')) this.#dialog.close();
    });
  }

  #onSlash(event: KeyboardEvent): void {
    if (this.#dialog.open || !isPageShortcut(event, '/')) return;
    event.preventDefault();
    this.#open();
  }

  #open(): void {
    this.#dialog.showModal();
    this.#input.focus();
    this.#input.select();
    void this.#search();
  }

  async #search(): Promise<void> {
    this.#loading?.abort();
    const { signal } = (this.#loading = new AbortController());
    const searchIndex = await loadWithRetry('The search', loadSearchIndex, (error) => this.#setStatus(error), signal);
    if (!searchIndex) return;
    const words = this.#input.value.trim();
    if (words === '') return this.#show([], '');
    const results = searchIndex.find(words);
    const count = `${results.length === 1 ? 'One page' : `${String(results.length)} pages`}`;
    const summary =
      results.length > maxResults ? `${count}, of which these are the best ${String(maxResults)}.` : `${count}.`;
    this.#show(results.slice(0, maxResults), results.length === 0 ? 'Nothing found.' : summary);
  }

  #show(results: readonly SearchResult[], status: string): void {
    partOf(this, '.search-results').replaceChildren(...results.map(resultItem));
    this.#setStatus(status);
  }

  /** Down from the field goes to the first result, up from there back; Enter in the field takes the first. */
  #onKey(event: KeyboardEvent): void {
    const stops: HTMLElement[] = [
      this.#input,
      ...this.#dialog.querySelectorAll<HTMLElement>('.search-results a'),
    ];
    const at = stops.indexOf(document.activeElement as HTMLElement);
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step && at >= 0) {
      event.preventDefault();
      stops[Math.max(0, Math.min(at + step, stops.length - 1))]?.focus();
    } else if (event.key === 'Enter' && at === 0) {
      event.preventDefault();
      stops[1]?.click();
    }
  }

  #setStatus(text: string): void {
    partOf(this, '.search-said').textContent = text;
  }

  get #dialog(): HTMLDialogElement {
    return partOf(this, 'dialog');
  }

  get #input(): HTMLInputElement {
    return partOf(this, 'input');
  }
}

/** One result: its page or, if one of its sections answers better, that. */
function resultItem({ url, kind, name, section, excerpt }: SearchResult): HTMLElement {
  const line = document.createElement('li');
  const link = line.appendChild(document.createElement('a'));
  link.href = siteAddress(url);
  link.textContent = section ? `${name} § ${section}` : name;
  const label = line.appendChild(document.createElement('span'));
  label.className = 'kind';
  label.textContent = kind;
  const text = line.appendChild(document.createElement('p'));
  for (const { text: word, isMatch } of excerpt) {
    const piece = isMatch ? document.createElement('mark') : document.createTextNode('');
    piece.textContent = word;
    text.append(piece, ' ');
  }
  return line;
}

customElements.define('site-search', SiteSearch);
