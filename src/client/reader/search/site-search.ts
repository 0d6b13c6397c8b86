import { siteUrl } from '../../../domain/site/url.ts';
import type { SearchRecord } from '../../../domain/site/search-record.ts';
import { once } from '../../../domain/once.ts';
import { loadWithRetry } from '../../loading/load-with-retry.ts';
import { fetchSiteJson } from '../../loading/fetch-file.ts';
import { queryRequired } from '../query-required.ts';
import { isPageShortcut } from '../shortcuts.ts';
import type { SearchResult, Searcher } from './searcher.ts';

/** Builds the index on first use. A failure is not cached. */
const loadSearchIndex = once(async (): Promise<Searcher> => {
  const [{ createSearcher }, records] = await Promise.all([
    import('./searcher.ts'),
    fetchSiteJson<SearchRecord[]>('search.json'),
  ]);
  return createSearcher(records);
});

/** Further results are only counted. */
const maxResults = 12;

/** The search dialog, opened by `/` or its button. The markup is in `SiteSearch.astro`. */
class SiteSearch extends HTMLElement {
  #loading: AbortController | undefined;

  connectedCallback(): void {
    queryRequired(this, '.search-open').addEventListener('click', () => this.#open());
    document.addEventListener('keydown', (event) => this.#onSlash(event));
    this.#input.addEventListener('input', () => void this.#search());
    this.#dialog.addEventListener('keydown', (event) => this.#onKey(event));
    this.#dialog.addEventListener('click', ({ target }) => {
      // A click on the backdrop targets the dialog. A link within this page would otherwise leave the dialog open.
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
    const searchIndex = await loadWithRetry(
      'The search',
      loadSearchIndex,
      (error) => this.#setStatus(error),
      signal,
    );
    if (!searchIndex) return;
    const words = this.#input.value.trim();
    if (words === '') return this.#show([], '');
    const results = searchIndex.find(words);
    const count = `${results.length === 1 ? 'One page' : `${String(results.length)} pages`}`;
    const summary =
      results.length > maxResults
        ? `${count}, of which these are the best ${String(maxResults)}.`
        : `${count}.`;
    this.#show(results.slice(0, maxResults), results.length === 0 ? 'Nothing found.' : summary);
  }

  #show(results: readonly SearchResult[], status: string): void {
    queryRequired(this, '.search-results').replaceChildren(...results.map(resultItem));
    this.#setStatus(status);
  }

  /** The arrow keys move between the field and the results. Enter in the field opens the first result. */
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
    queryRequired(this, '.search-said').textContent = text;
  }

  get #dialog(): HTMLDialogElement {
    return queryRequired(this, 'dialog');
  }

  get #input(): HTMLInputElement {
    return queryRequired(this, 'input');
  }
}

function resultItem({ url, kind, name, section, excerpt }: SearchResult): HTMLElement {
  const line = document.createElement('li');
  const link = line.appendChild(document.createElement('a'));
  link.href = siteUrl(url);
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
