import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { choiceKnob } from 'lockstep/figures/parts/knobs.ts';

const readResults = ['there', 'missing'] as const;

/** The result of each of four reads: the post, or nothing. */
export const knobs = {
  /** Ana reads her own question, right after writing it. */
  own: choiceKnob('there', readResults),
  /** Cem reads the answer, which Ben wrote after reading the question. */
  answer: choiceKnob('there', readResults),
  /** Cem then reads the question. */
  question: choiceKnob('missing', readResults),
  /** Cem reads the question again a day later. */
  later: choiceKnob('there', readResults),
};
export type State = StateOf<typeof knobs>;

export type ConsistencyModel = 'linearizable' | 'causal' | 'read-your-writes' | 'eventual' | 'weak';

/** Strongest first. Each model forbids everything that the weaker ones forbid. */
export const models: readonly ConsistencyModel[] = [
  'linearizable',
  'causal',
  'read-your-writes',
  'eventual',
  'weak',
];

interface Guarantee {
  model: ConsistencyModel;
  isViolated: (state: State) => boolean;
  reason: string;
}

/** The guarantee that each model adds to the next weaker one. */
const guarantees: readonly Guarantee[] = [
  {
    model: 'eventual',
    isViolated: ({ later }) => later === 'missing',
    reason: 'A day after the last write, all replicas must have converged.',
  },
  {
    model: 'read-your-writes',
    isViolated: ({ own }) => own === 'missing',
    reason: 'Ana must see her own write.',
  },
  {
    model: 'causal',
    isViolated: ({ answer, question }) => answer === 'there' && question === 'missing',
    reason: 'Ben had read the question, so a reader who sees his answer must see the question too.',
  },
  {
    model: 'linearizable',
    isViolated: ({ answer, question }) => answer === 'missing' || question === 'missing',
    reason: 'Both posts were saved before Cem began to read.',
  },
];

/** Why the model forbids this history, or `undefined` if it allows it. */
export function findViolation(model: ConsistencyModel, state: State): string | undefined {
  const applicable = guarantees.filter(
    (guarantee) => models.indexOf(guarantee.model) >= models.indexOf(model),
  );
  return applicable.find(({ isViolated }) => isViolated(state))?.reason;
}

/** The models that allow this history, strongest first. */
export const modelsAllowing = (state: State): ConsistencyModel[] =>
  models.filter((model) => findViolation(model, state) === undefined);
