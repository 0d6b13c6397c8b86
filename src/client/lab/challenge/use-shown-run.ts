import { useEffect, useMemo, useState } from 'preact/hooks';
import { admit, findBrokenRules } from '../../../lab/challenge/admit.ts';
import { dollars } from '../../../lab/challenge/describe.ts';
import { findBypasses } from '../../../lab/challenge/evasions.ts';
import { investigatedScenario } from '../../../lab/challenge/investigation.ts';
import { normalScenario, scenarioRun } from '../../../lab/challenge/judge.ts';
import type { Scenario } from '../../../lab/challenge/schema.ts';
import { findOrderViolations } from '../../../lab/challenge/write-order.ts';
import type { ShownRun } from '../editor/editor-props.ts';
import type { inspectSheet } from '../editor/sheet/inspect.ts';
import type { Sheet } from '../editor/sheet/sheet-link.ts';
import type { HandlerKit } from '../handlers/kit.ts';
import type { PriceOverride } from '../knobs.ts';
import { useRun } from '../runner/use-run.ts';
import type { LearnerKatas } from '../use-learner-katas.ts';
import { sizeProblem } from './challenge-sheet.ts';
import type { ChallengePage } from './page-data.ts';
import { unsealScenarios, type Submission } from './use-submission.ts';

interface ShownRunInput {
  page: ChallengePage;
  kit: HandlerKit | undefined;
  sheet: Sheet;
  inspection: ReturnType<typeof inspectSheet>;
  handlers: string | undefined;
  own: LearnerKatas;
  submission: Submission | undefined;
  /** Whether the design on the canvas is that of the submission. */
  isSubmitted: boolean;
  isPaused: boolean;
  replayed: Scenario | undefined;
  /** What runs if nothing is replayed and nothing has failed. By default, the normal load. */
  opening: Scenario | undefined;
}

/** What runs while the learner starts to edit. That of an incident is sealed, because it has the cause. */
export function useOpening(page: ChallengePage): Scenario | undefined {
  const [opening, setOpening] = useState(page.opening);
  useEffect(() => {
    if (page.challenge.investigation === 'incident')
      void unsealScenarios(page).then((scenarios) => setOpening(investigatedScenario(scenarios)));
  }, []);
  return opening;
}

/** The first scenario that a finished submission did not pass. */
export function failedScenario(submission: Submission | undefined): Scenario | undefined {
  if (!submission?.verdict) return undefined;
  const unpassed = submission.verdict.scenarios.find(({ state }) => state !== 'passed');
  return submission.scenarios.find(({ id }) => id === unpassed?.id);
}

/**
 * The run on a challenge's canvas: a replay, or else the scenario that failed, or else the usual load. It is the
 * submission's own result until the design changes, and then runs again.
 */
export function useShownRun(input: ShownRunInput): { run: ShownRun; scenario: Scenario } {
  const { page, kit, sheet, handlers, own, submission, isSubmitted, replayed, opening } = input;
  const { challenge } = page;
  const { design, unfinished } = input.inspection;
  const [problem] = useMemo(
    () => (kit ? (admit(challenge, sheet.parts).problems ?? []) : findBrokenRules(challenge, sheet.parts)),
    [sheet],
  );
  const brokenRule = problem ?? sizeProblem(challenge, { ...sheet, handlers });
  const evasion = useMemo(
    () => findBypasses(challenge, design)[0] ?? findOrderViolations(challenge, design)[0]?.text,
    [design],
  );

  /** The verdict whose failure the learner has put aside. The next verdict shows its own again. */
  const [putAside, setPutAside] = useState<Submission['verdict']>();
  const failed = failedScenario(submission);
  const showsFailed = failed !== undefined && putAside !== submission?.verdict;
  const normal = useMemo(() => normalScenario(challenge), []);
  const usual = opening ?? normal;
  const scenario = replayed ?? (showsFailed ? failed : usual);
  const isNormal = scenario.id === normal.id;

  const judged = isSubmitted ? submission?.finished.find(({ id }) => id === scenario.id)?.result : undefined;
  const config = useMemo(
    () => scenarioRun(challenge, design, scenario, { handlers }),
    [design, scenario, handlers],
  );
  const prices = useMemo(() => Object.entries(challenge.prices) as PriceOverride[], []);
  const paused = input.isPaused || judged !== undefined || (unfinished ?? brokenRule) !== undefined;
  const live = kit
    ? kit.useHandlerRun(config, paused)
    : useRun({ ...config, own, prices, paused }, undefined);
  const rejection = brokenRule === undefined ? {} : { failure: brokenRule, failureLine: undefined };
  const state: ShownRun = judged ? { measured: judged } : { ...live, ...rejection };

  const describeMet = (): ShownRun['met'] => {
    if (replayed) return { verdict: 'The objective is met in this scenario.' };
    if (evasion) return { verdict: 'This design cannot pass.', next: evasion, isFailure: true };
    if (isNormal && Math.round(state.measured?.cost ?? 0) > challenge.budget)
      return { verdict: 'The design is over budget.', isFailure: true };
    if (failed?.id === scenario.id || (!failed && (scenario.review ?? scenario.incident)))
      return { verdict: 'This scenario passes now.', next: 'Submit runs the others too.' };
    if (failed && isSubmitted)
      return { verdict: `The design passes here, but not in “${failed.title}”.`, isFailure: true };
    return {
      verdict: `The objective is met at ${isNormal ? 'the normal' : 'this'} load.`,
      next: 'Submit runs the hidden scenarios.',
    };
  };
  const title = isNormal ? `Normal load · budget ${dollars(challenge.budget)}` : scenario.title;
  const alternative = showsFailed
    ? { label: usual.title, run: () => setPutAside(submission?.verdict) }
    : { label: 'Failed scenario', run: () => setPutAside(undefined) };
  const hasAlternative = failed !== undefined && failed.id !== usual.id && !replayed;

  const run: ShownRun = {
    ...state,
    title: replayed ? `Replay: ${replayed.title}` : title,
    alternative: hasAlternative ? alternative : undefined,
    victims: kit?.findVictims(design.parts, state.measured?.handlers?.stories[0]?.steps ?? []),
    replay: replayed?.id,
    design: config.design,
    met: describeMet(),
    formatCost: dollars,
    // The budget applies to the normal load only.
    costLabel: isNormal ? undefined : 'cost at this load',
  };
  return { run, scenario };
}
