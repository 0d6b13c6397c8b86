import { queryRequired } from './query-required.ts';

const openDelayMs = 150; // A pointer that only crosses the term opens nothing.
const closeDelayMs = 250; // The pointer has time to reach the card.

/**
 * A glossary link with a popover card that opens on hover, focus or tap. The browser closes it on Esc or a tap
 * elsewhere. Without this script it is a plain link.
 */
class TermWord extends HTMLElement {
  #timer = 0;
  #dismissed = false;

  connectedCallback(): void {
    this.addEventListener(
      'pointerenter',
      ({ pointerType }) => pointerType === 'mouse' && this.#schedule(true, openDelayMs),
    );
    this.addEventListener(
      'pointerleave',
      ({ pointerType }) => pointerType === 'mouse' && this.#schedule(false, closeDelayMs),
    );
    this.addEventListener('focusin', () => {
      if (!this.#dismissed && this.#link.matches(':focus-visible')) this.#schedule(true);
    });
    this.addEventListener('focusout', ({ relatedTarget }) => this.#leave(relatedTarget));
    this.addEventListener('keydown', ({ key }) => {
      if (key === 'Escape') this.#dismissed = true;
    });
    this.#link.addEventListener('click', (event) => this.#tap(event));
  }

  #leave(to: EventTarget | null): void {
    if (to instanceof Node && this.contains(to)) return;
    this.#dismissed = false;
    this.#schedule(false);
  }

  /** Touch has no hover, so a tap opens the card, which contains the links. */
  #tap(event: MouseEvent): void {
    if (!(event instanceof PointerEvent) || event.pointerType !== 'touch') return;
    event.preventDefault();
    this.#schedule(true);
  }

  #schedule(open: boolean, delayMs = 0): void {
    clearTimeout(this.#timer);
    this.#timer = window.setTimeout(() => this.#show(open), delayMs);
  }

  #show(open: boolean): void {
    if (open === this.#card.matches(':popover-open')) return;
    this.#card.togglePopover(open);
    if (open && !CSS.supports('position-area', 'block-end')) this.#position();
  }

  /** Without CSS anchor positioning, puts the card below the word and inside the window. */
  #position(): void {
    const { left, bottom } = this.#link.getBoundingClientRect();
    const room = document.documentElement.clientWidth - this.#card.offsetWidth - 8;
    this.#card.style.left = `${Math.max(8, Math.min(left, room))}px`;
    this.#card.style.top = `${bottom}px`;
  }

  get #link(): HTMLAnchorElement {
    return queryRequired(this, '.term-link');
  }

  get #card(): HTMLElement {
    return queryRequired(this, '.term-card');
  }
}

customElements.define('term-word', TermWord);
