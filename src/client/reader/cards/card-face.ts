import { siteUrl } from '../../../domain/site/url.ts';
import { queryRequired } from '../query-required.ts';
import type { LessonCard } from './load.ts';

/** Renders a card's question and, on request, its answer. */
export class CardFace {
  readonly #element: HTMLElement;

  constructor(element: HTMLElement) {
    this.#element = element;
  }

  showQuestion({ lesson, topic, ask, choices = [], answer }: LessonCard): void {
    const from = queryRequired<HTMLAnchorElement>(this.#element, '.card-from a');
    from.href = siteUrl(`/lessons/${lesson}/`);
    from.textContent = topic;
    // The build generates this HTML from the lessons and escapes the text in it.
    queryRequired(this.#element, '.card-ask').innerHTML = ask;
    queryRequired(this.#element, '.card-answer').innerHTML = answer;
    queryRequired(this.#element, '.card-choices').replaceChildren(...shuffled(choices).map(choiceItem));
    this.#setRevealed(false);
  }

  /** Focuses the answer, so that screen readers announce it. */
  showAnswer(): void {
    this.#setRevealed(true);
    queryRequired(this.#element, '.card-answer').focus();
  }

  #setRevealed(isRevealed: boolean): void {
    queryRequired(this.#element, '[data-show]').hidden = isRevealed;
    queryRequired(this.#element, '.card-answer').hidden = !isRevealed;
    queryRequired(this.#element, '.card-ratings').hidden = !isRevealed;
  }
}

/** Shuffled, so that the reader remembers the answer and not its position. */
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
