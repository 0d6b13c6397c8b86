import { siteAddress } from '../../../domain/address.ts';
import { partOf } from '../query-required.ts';
import type { LessonCard } from './load.ts';

/** What is seen of a card: its question, and its answer once it was asked for. */
export class CardFace {
  readonly #element: HTMLElement;

  constructor(element: HTMLElement) {
    this.#element = element;
  }

  showQuestion({ lesson, topic, ask, choices = [], answer }: LessonCard): void {
    const from = partOf<HTMLAnchorElement>(this.#element, '.card-from a');
    from.href = siteAddress(`/lessons/${lesson}/`);
    from.textContent = topic;
    // HTML that the build has made of the lessons: text in it is escaped.
    partOf(this.#element, '.card-ask').innerHTML = ask;
    partOf(this.#element, '.card-answer').innerHTML = answer;
    partOf(this.#element, '.card-choices').replaceChildren(...shuffled(choices).map(choiceItem));
    this.#setRevealed(false);
  }

  /** Shows the answer and puts the focus there, so that it is read out. */
  showAnswer(): void {
    this.#setRevealed(true);
    partOf(this.#element, '.card-answer').focus();
  }

  #setRevealed(isRevealed: boolean): void {
    partOf(this.#element, '[data-show]').hidden = isRevealed;
    partOf(this.#element, '.card-answer').hidden = !isRevealed;
    partOf(this.#element, '.card-ratings').hidden = !isRevealed;
  }
}

/** In another order each time: what is to be remembered is the answer, not its place. */
const shuffled = (choices: readonly string[]): string[] =>
  choices
    .map((text) => ({ text, at: Math.random() }))
    .sort((one, other) => one.at - other.at)
    .map(({ text }) => text);

function choiceItem(text: string): HTMLLIElement {
  const line = document.createElement('li');
  line.textContent = text;
  return line;
}
