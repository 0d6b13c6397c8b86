import type { RunConfig } from '../engine/measure.ts';
import type { RunRecipe } from '../handlers/prepare-run.ts';
import type { RecordedHistory } from '../model/handler-findings.ts';
import { admit } from './admit.ts';
import type { SubmittedDesign } from './judge-submission.ts';
import { scenarioRun } from './judge.ts';
import type { Challenge, Scenario } from './schema.ts';

/** The run that the judge makes of a submission in a scenario. Undefined if the design breaks the rules. */
export function submittedRun(
  challenge: Challenge,
  { parts, handlers }: SubmittedDesign,
  scenario: Scenario,
): RunConfig | undefined {
  const { design } = admit(challenge, parts);
  return design && scenarioRun(challenge, design, scenario, { handlers });
}

/**
 * The run behind a trace, if the learner may repeat it. Reruns, the histories of items and the stepper all need it. They
 * show more of a test than its trace does, so an open assignment and a private scenario have none.
 */
export function recipeOf(
  challenge: Challenge,
  submitted: SubmittedDesign,
  scenario: Scenario,
  history: RecordedHistory | undefined,
): RunRecipe | undefined {
  if (challenge.assignment === 'open' || scenario.private) return undefined;
  // A search that has passed has no single run.
  if (scenario.explore && !history) return undefined;
  const run = submittedRun(challenge, submitted, scenario);
  return run?.program && { ...run, history };
}
