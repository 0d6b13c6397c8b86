import type { StateOf } from '../../../src/figures/parts/fragment.ts';
import { choiceKnob } from '../../../src/figures/parts/knobs.ts';

const seen = ['there', 'missing'] as const;

/** The result of each of four reads: the post, or nothing. */
export const knobs = {
  /** Ana reads her own question, right after writing it. */
  own: choiceKnob('there', seen),
  /** Cem reads the answer, which Ben wrote after reading the question. */
  answer: choiceKnob('there', seen),
  /** Cem then reads the question. */
  question: choiceKnob('missing', seen),
  /** Cem reads the question again a day later. */
  later: choiceKnob('there', seen),
};
export type State = StateOf<typeof knobs>;

export type Model = 'linearizable' | 'causal' | 'read-your-writes' | 'eventual' | 'weak';

/** Strongest first. Each model forbids everything that the weaker ones forbid. */
export const models: readonly Model[] = ['linearizable', 'causal', 'read-your-writes', 'eventual', 'weak'];

interface Rule {
  model: Model;
  breaks: (state: State) => boolean;
  why: string;
}

/** The guarantee that each model adds to the next weaker one. */
const rules: readonly Rule[] = [
  {
    model: 'eventual',
    breaks: ({ later }) => later === 'missing',
    why: 'A day after the last write, all copies have to be equal.',
  },
  {
    model: 'read-your-writes',
    breaks: ({ own }) => own === 'missing',
    why: 'Ana has to see what she wrote herself.',
  },
  {
    model: 'causal',
    breaks: ({ answer, question }) => answer === 'there' && question === 'missing',
    why: 'Ben had read the question, so whoever sees his answer has to see it too.',
  },
  {
    model: 'linearizable',
    breaks: ({ answer, question }) => answer === 'missing' || question === 'missing',
    why: 'Both posts were saved before Cem began to read.',
  },
];

/** Why the model forbids this history, or `undefined` if it allows it. */
export function forbidden(model: Model, state: State): string | undefined {
  const inModel = rules.filter((rule) => models.indexOf(rule.model) >= models.indexOf(model));
  return inModel.find(({ breaks }) => breaks(state))?.why;
}

/** The models that allow this history, strongest first. */
export const allowing = (state: State): Model[] =>
  models.filter((model) => forbidden(model, state) === undefined);
