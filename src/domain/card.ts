/** A card to remember a lesson by. Its `id` begins with the lesson's and holds what the card asks, so a reworded card is a new one. */
export interface Card {
  id: string;
  /** HTML, as `answer` is. */
  ask: string;
  /** What a quiz lets one choose from, as text, in its order; of a term there is none. */
  choices?: string[];
  answer: string;
}

/** The cards of a lesson. */
export interface LessonCards {
  lesson: string;
  topic: string;
  cards: Card[];
}

/** A lesson has as many cards as one remembers it by, not as many as it could have. */
const maxCards = 5;
const leadingQuestions = 3;

/** Which cards a lesson gets: three questions, then its terms, then what else was asked, until there are enough. */
export function chooseCards(questions: readonly Card[], terms: readonly Card[]): Card[] {
  const [first, rest] = [questions.slice(0, leadingQuestions), questions.slice(leadingQuestions)];
  return [...first, ...terms, ...rest].slice(0, maxCards);
}
