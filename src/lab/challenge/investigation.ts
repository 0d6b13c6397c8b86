/**
 * The first part of a review or an incident. The learner finds out what is wrong before they repair it, and the design
 * file keeps their answer.
 */
import { z } from '../../domain/zod.ts';
import type { RunConfig } from '../engine/measure.ts';
import type { Survey } from '../model/handler-findings.ts';
import { admit } from './admit.ts';
import { scenarioRun, type RunOptions, type ScenarioVerdict, type Simulate } from './judge.ts';
import type { Challenge, Incident, Scenario } from './schema.ts';

/** The answer in a review: a fault at a call, and the invariant that it breaks. */
export const predictionSchema = z.object({ call: z.int(), fault: z.string(), invariant: z.string() });
export type Prediction = z.infer<typeof predictionSchema>;

/** The answer in an incident. */
export const diagnosisSchema = z.object({ component: z.string(), cause: z.string() });
export type Diagnosis = z.infer<typeof diagnosisSchema>;

/** The ID of the answer among the scenarios of a report. No scenario can have it. */
export const answerId = '@answer';

export const investigationTitles = { review: 'Review', incident: 'Diagnosis' };

export function investigatedScenario(scenarios: readonly Scenario[]): Scenario | undefined {
  return scenarios.find(({ review, incident }) => review ?? incident);
}

/** What the learner investigates: the starting design in the incident, or every move in the review's story. */
export function investigationRun(challenge: Challenge, scenario: Scenario, options?: RunOptions): RunConfig {
  const { design, problems } = admit(challenge, challenge.start);
  if (!design) throw new Error(`The starting design breaks the rules: ${problems.join(' ')}`);
  const run = scenarioRun(challenge, design, scenario, options);
  return {
    ...run,
    skipsDemand: true,
    program: run.program && { ...run.program, surveyed: scenario.review?.story },
  };
}

/** Why a prediction is wrong, or undefined if it is right. */
export function refutePrediction({ moves }: Survey, answer: unknown): string | undefined {
  const { data: prediction } = predictionSchema.safeParse(answer);
  if (!prediction) return 'The pull request has not been broken yet: choose a call and a fault.';
  const move = moves.find(({ call, fault }) => call === prediction.call && fault === prediction.fault);
  if (!move) return 'The story has no such call and fault: choose again.';
  if (move.broken.length === 0) return 'The code survives this fault: every invariant holds.';
  if (!move.broken.includes(prediction.invariant))
    return 'This fault breaks an invariant, but not the one that you predicted.';
  return undefined;
}

/** Why a diagnosis is wrong, or undefined if it is right. */
export function refuteDiagnosis({ component, cause, causes }: Incident, answer: unknown): string | undefined {
  const { data: diagnosis } = diagnosisSchema.safeParse(answer);
  if (!diagnosis || !Object.hasOwn(causes, diagnosis.cause))
    return 'The incident has not been diagnosed yet: choose a component and a mechanism.';
  // The evidence about a mechanism would point to the component, so it is given only for the right one.
  if (diagnosis.component !== component)
    return 'The trouble did not start there. Look for a change in a component’s graphs that its callers and dependencies do not explain.';
  if (diagnosis.cause !== cause)
    return `That is the right component, but not the mechanism. ${causes[diagnosis.cause]?.evidence ?? ''}`;
  return undefined;
}

/** `answer` is untrusted. A prediction is played again on the starting handlers, whatever the learner has repaired. */
export async function judgeAnswer(
  challenge: Challenge,
  scenario: Scenario,
  answer: unknown,
  simulate: Simulate,
): Promise<ScenarioVerdict<never>> {
  const { incident } = scenario;
  const about = { id: answerId, title: investigationTitles[incident ? 'incident' : 'review'] };
  const conclude = (problem: string | undefined): ScenarioVerdict<never> =>
    problem === undefined
      ? { ...about, state: 'passed', missed: [] }
      : { ...about, state: 'failed', missed: [problem] };
  if (incident) return conclude(refuteDiagnosis(incident, answer));

  const result = await simulate(investigationRun(challenge, scenario));
  const survey = 'failure' in result ? undefined : result.handlers?.search?.survey;
  if (survey) return conclude(refutePrediction(survey, answer));
  // Only the author's code has run, so this is never the learner's mistake.
  const missed = ['Not judged: the story of the review could not be played.'];
  return { ...about, state: 'not-judged', missed, isFault: true };
}
