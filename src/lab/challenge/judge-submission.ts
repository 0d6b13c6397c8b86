/** The verdict on all that a learner submits: the design and, in a review or an incident, the answer. */
import { readAnswer, readHandlers, readParts } from './admit.ts';
import { investigatedScenario, judgeAnswer } from './investigation.ts';
import {
  judge,
  rejected,
  type JudgeOptions,
  type RunOutcome,
  type Simulate,
  type ChallengeVerdict,
} from './judge.ts';
import type { Challenge, Parts, Scenario } from './schema.ts';

export interface SubmittedDesign {
  parts: Parts;
  handlers?: string | undefined;
  answer?: unknown;
}

export async function judgeSubmission<Result extends RunOutcome>(
  challenge: Challenge,
  scenarios: readonly Scenario[],
  submitted: SubmittedDesign,
  simulate: Simulate<Result>,
  options: JudgeOptions<Result> = {},
): Promise<ChallengeVerdict<Result>> {
  const { parts, handlers } = submitted;
  const verdict = await judge(challenge, scenarios, parts, simulate, { ...options, handlers });
  const investigated = investigatedScenario(scenarios);
  if (!investigated || verdict.state === 'rejected') return verdict;
  const answer = await judgeAnswer(challenge, investigated, submitted.answer, simulate);
  if (answer.state === 'passed') return { ...verdict, answer };
  const state = verdict.state === 'failed' ? 'failed' : answer.state;
  return { ...verdict, answer, state, marks: [] };
}

/** Judges the text of a design file. */
export async function judgeText<Result extends RunOutcome>(
  challenge: Challenge,
  scenarios: readonly Scenario[],
  text: string,
  simulate: Simulate<Result>,
): Promise<ChallengeVerdict<Result>> {
  const parts = readParts(text);
  if (typeof parts === 'string') return rejected([parts]);
  const submitted = { parts, handlers: readHandlers(text), answer: readAnswer(text) };
  return judgeSubmission(challenge, scenarios, submitted, simulate);
}
