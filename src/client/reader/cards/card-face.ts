import { siteAddress } from '../../../domain/address.ts';
import { partOf } from '../query-required.ts';
import type { TaughtCard } from './load.ts';

/** What is seen of a card: its question, and its answer once it was asked for. */
export class CardFace {
  readonly #place: HTMLElement;

  constructor(place: HTMLElement) {
    this.#place = place;
  }

  ask({ lesson, topic, ask, choices = [], answer }: TaughtCard): void {
    const from = partOf<HTMLAnchorElement>(this.#place, '.card-from a');
    from.href = siteAddress(`/lessons/${lesson}/`);
    from.textContent = topic;
    // HTML that the build has made of the lessons: text in it is escaped.
    partOf(this.#place, '.card-ask').innerHTML = ask;
    partOf(this.#place, '.card-answer').innerHTML = answer;
    partOf(this.#place, '.card-choices').replaceChildren(...shuffled(choices).map(choiceLine));
    this.#turn(false);
  }

  /** Shows the answer and puts the focus there, so that it is read out. */
  answer(): void {
    this.#turn(true);
    partOf(this.#place, '.card-answer').focus();
  }

  #turn(answered: boolean): void {
    partOf(this.#place, '[data-show]').hidden = answered;
    partOf(this.#place, '.card-answer').hidden = !answered;
    partOf(this.#place, '.card-ratings').hidden = !answered;
  }
}

/** In another order each time: what is to be remembered is the answer, not its place. */
const shuffled = (choices: readonly string[]): string[] =>
  choices
    .map((text) => ({ text, at: Math.random() }))
    .sort((one, other) => one.at - other.at)
    .map(({ text }) => text);

function choiceLine(text: string): HTMLLIElement {
  const line = document.createElement('li');
  line.textContent = text;
  return line;
}
