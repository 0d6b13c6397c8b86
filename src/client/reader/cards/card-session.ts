import { loadWithRetry } from '../../loading/load-with-retry.ts';
import { partOf } from '../query-required.ts';
import { CardFace } from './card-face.ts';
import { loadCard, loadIndex } from './load.ts';
import { dueToday, type CardIndex, type Today } from './queue.ts';
import { keepReview, reviewOf } from '../../storage/reviews.ts';
import { outcomes, ratings, type CardRating } from './schedule.ts';
import type { Review } from '../../storage/reviews.ts';
import { count, dayWords, intervalWords } from './words.ts';
import { notebook, notSavedYet } from '../../storage/progress-storage.ts';

/** A rating that can be taken back: `before` is what was known of the card. */
interface Given {
  card: string;
  rating: CardRating;
  before: Review | undefined;
}

const written = 'input, textarea, select, [contenteditable]';
const pressed = 'button, a, summary'; // these have a use for the space bar themselves

/**
 * Asks the cards that are due, one at a time. What is stored is the only truth: after each rating the next card is
 * looked up anew, whatever another tab has done. Its markup is in `CardSession.astro`.
 */
class CardSession extends HTMLElement {
  #index: CardIndex = {};
  #given: Given[] = [];
  #asked = '';
  #outcomes: Record<CardRating, Review> | undefined;
  #face: CardFace | undefined;
  #waiting: AbortController | undefined;

  connectedCallback(): void {
    this.#face = new CardFace(partOf(this, '.card'));
    partOf(this, '[data-show]').addEventListener('click', () => this.#show());
    partOf(this, '[data-undo]').addEventListener('click', () => void this.#undo());
    partOf(this, '[data-retry]').addEventListener('click', () => void this.#begin());
    for (const rating of ratings) {
      partOf(this, `[data-rate=${rating}]`).addEventListener('click', () => void this.#rate(rating));
    }
    document.addEventListener('keydown', (event) => this.#onKey(event));
    // By the time one comes back to the tab, more may be due.
    document.addEventListener('visibilitychange', () => {
      if (!document.hidden && this.dataset.view !== 'card') void this.#begin();
    });
    void this.#begin();
  }

  async #begin(): Promise<void> {
    this.#waiting?.abort();
    const { signal } = (this.#waiting = new AbortController());
    const load = async (): Promise<void> => {
      this.#index = await loadIndex();
      await this.#next();
    };
    await loadWithRetry('The cards', load, () => this.#view('failed'), signal);
  }

  /** Asks the next card, or says that there is none. */
  async #next(): Promise<void> {
    const today = dueToday(this.#index, notebook, new Date());
    const [id] = today.due;
    partOf(this, '[data-undo]').hidden = this.#given.length === 0;
    if (id === undefined) this.#end(today);
    else await this.#ask(id, `${count(today.due.length, 'card')} left today.`);
  }

  async #ask(id: string, said: string): Promise<void> {
    const card = await loadCard(id);
    this.#asked = id;
    this.#outcomes = undefined;
    this.#face?.ask(card);
    this.#view('card');
    this.#say(said);
  }

  #show(): void {
    if (this.#outcomes || this.#asked === '') return;
    const now = new Date();
    this.#outcomes = outcomes(reviewOf(notebook, this.#asked), now);
    for (const rating of ratings) {
      const after = this.#outcomes[rating].due - now.getTime();
      partOf(this, `[data-rate=${rating}] .when`).textContent = intervalWords(after);
    }
    this.#face?.answer();
  }

  async #rate(rating: CardRating): Promise<void> {
    const review = this.#outcomes?.[rating];
    if (!review) return;
    const card = this.#asked;
    await this.#attempt(async () => {
      const before = reviewOf(notebook, card);
      try {
        keepReview(notebook, card, review);
      } catch {
        return this.#say('This browser has no room to store your rating, so the card stays.');
      }
      this.#given.push({ card, rating, before });
      [this.#asked, this.#outcomes] = ['', undefined]; // a key that is pressed twice rates once
      await this.#next();
      if (Object.keys(notebook.waiting()).length > 0) this.#say(notSavedYet);
      this.#focus();
    });
  }

  async #undo(): Promise<void> {
    const last = this.#given.pop();
    if (!last) return;
    await this.#attempt(async () => {
      keepReview(notebook, last.card, last.before);
      partOf(this, '[data-undo]').hidden = this.#given.length === 0;
      await this.#ask(last.card, `Your rating “${last.rating}” is undone.`);
      this.#show();
    });
  }

  #end({ waiting, next }: Today): void {
    const isEmpty = !next && waiting === 0 && this.#given.length === 0;
    this.#view(isEmpty ? 'empty' : 'end');
    this.#say('');
    if (isEmpty) return;
    partOf(this, '.done').textContent = summary(this.#given);
    partOf(this, '.come-back').textContent = comeBack(waiting, next);
  }

  #onKey(event: KeyboardEvent): void {
    const { key, target, ctrlKey, metaKey, altKey } = event;
    const isOn = (places: string): boolean => target instanceof Element && target.closest(places) !== null;
    if (ctrlKey || metaKey || altKey || isOn(written) || document.querySelector('dialog[open]')) return;
    const rating = ratings[Number(key) - 1];
    if (key === ' ' && !this.#outcomes && !isOn(pressed)) this.#show();
    else if (rating && this.#outcomes) void this.#rate(rating);
    else if (key.toLowerCase() === 'u' && this.#given.length > 0) void this.#undo();
    else return;
    event.preventDefault();
  }

  /** Runs what fetches or stores; where that fails, the session goes on from what is stored. */
  async #attempt(action: () => Promise<void>): Promise<void> {
    try {
      await action();
    } catch {
      await this.#begin();
    }
  }

  #view(view: 'card' | 'end' | 'empty' | 'failed'): void {
    this.dataset.view = view;
    for (const part of this.querySelectorAll<HTMLElement>('[data-in]'))
      part.hidden = part.dataset.in !== view;
  }

  #focus(): void {
    partOf(this, `[data-in=${this.dataset.view ?? ''}]`).focus();
  }

  #say(text: string): void {
    partOf(this, '[role=status]').textContent = text;
  }
}

/** “8 cards done: again 2, good 6, easy 2.” A card that came back was rated more than once. */
function summary(given: readonly Given[]): string {
  if (given.length === 0) return '';
  const cards = new Set(given.map(({ card }) => card)).size;
  const counts = ratings.flatMap((rating) => {
    const many = given.filter((one) => one.rating === rating).length;
    return many > 0 ? [`${rating} ${many}`] : [];
  });
  return `${count(cards, 'card')} done: ${counts.join(', ')}.`;
}

function comeBack(waiting: number, next: Today['next']): string {
  const now = new Date();
  const more = waiting > 0 ? `${count(waiting, 'new card')} will follow, a few a day, from tomorrow on.` : '';
  if (!next) return more;
  return `${count(next.count, 'card')} will be due ${dayWords(next.day, now)}. ${more}`.trim();
}

customElements.define('card-session', CardSession);
