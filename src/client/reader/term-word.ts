import { partOf } from './query-required.ts';

const openDelayMs = 150; // ms: a pointer on its way across the text opens nothing
const closeDelayMs = 250; // and has time to reach the card

/**
 * A term of the glossary in a text: a link, with a card that opens when it is pointed at, focused or tapped. Esc
 * and a tap elsewhere close it, as the browser does with any popover. Without this script the link is all there is.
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

  /** A finger cannot point: its tap opens the card, and the card has the links. */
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

  /** Browsers without anchors get the card below the word, within the window. */
  #position(): void {
    const { left, bottom } = this.#link.getBoundingClientRect();
    const room = document.documentElement.clientWidth - this.#card.offsetWidth - 8;
    this.#card.style.left = `${Math.max(8, Math.min(left, room))}px`;
    this.#card.style.top = `${bottom}px`;
  }

  get #link(): HTMLAnchorElement {
    return partOf(this, '.term-link');
  }

  get #card(): HTMLElement {
    return partOf(this, '.term-card');
  }
}

customElements.define('term-word', TermWord);
