import { chosenTrack } from '../../reader/tracks/chosen-track.ts';
import { isWayOn } from '../../reader/tracks/way-on.ts';
import { countStages } from '../../../domain/course/challenge.ts';
import { sum } from '../../../domain/sum.ts';
import { describeCost, dollars, optimisedCost } from '../../../lab/challenge/describe.ts';
import type { ScenarioVerdict } from '../../../lab/challenge/judge.ts';
import type { Scenario, Stage } from '../../../lab/challenge/schema.ts';
import type { Measurement } from '../../../lab/engine/measure.ts';
import type { HandlerStory } from '../../../lab/model/handler-findings.ts';
import { describeSearch } from '../../../lab/model/analysis/search-summary.ts';
import type { HandlerKit } from '../handlers/kit.ts';
import { withoutStories } from '../results/verdict.ts';
import type { ChallengePage } from './page-data.ts';
import type { Submission } from './use-submission.ts';

interface VerdictPanelProps {
  page: ChallengePage;
  submission: Submission | undefined;
  /** The heading while there is no submission. */
  emptyHeading: string;
  /** Whether the design has changed since it was submitted. */
  isOutdated: boolean;
  /** The scenario on the canvas. */
  replayed: Scenario | undefined;
  onReplay: (scenario: Scenario | undefined) => void;
  onStory: (scenario: Scenario, result: Measurement, story: HandlerStory) => void;
  onInvestigate: (() => void) | undefined;
  /** How many stages to list. By default, all. */
  maxStages: number | undefined;
  kit: HandlerKit | undefined;
}

const states = {
  passed: 'passed',
  failed: 'failed',
  'not-judged': 'not judged',
  running: 'running…',
  waiting: 'not run yet',
};

export function headingOf(submission: Submission, stages: number): string {
  if (!submission.verdict) return 'Judging…';
  const { state, marks } = submission.verdict;
  if (marks.includes('optimised')) return 'Solved and optimised';
  if (marks.includes('solved')) return 'Solved';
  const passed = countStages(marks);
  const before = countStages(submission.earlier);
  if (passed > before) return `Stage ${String(passed)} of ${String(stages)} passed`;
  if (stages > 1 && state === 'failed') return `Stage ${String(passed + 1)} is not passed yet`;
  return state === 'not-judged' || state === 'rejected' ? 'Not judged' : 'Not solved';
}

/** The verdict on the last submission: each scenario, the cost, and what to do next. */
export function VerdictPanel(props: VerdictPanelProps) {
  const { page, submission, emptyHeading, isOutdated, replayed, onReplay, onStory, kit } = props;
  const { challenge } = page;
  const { verdict, scenarios = [], finished = [], progress = {}, note } = submission ?? {};
  const stages = challenge.handlers?.stages ?? [];
  const verdictOn = (id: string) => finished.find((each) => each.id === id);
  const done = sum(scenarios.map(({ id }) => (verdictOn(id) ? 1 : (progress[id] ?? 0))));
  const soFar = stages.filter((stage) => stage.scenarios.every((id) => verdictOn(id)?.state === 'passed'));
  const passed = verdict ? countStages(verdict.marks) : soFar.length;
  const isAdvance = verdict !== undefined && passed > countStages(submission?.earlier ?? []);
  const isSolved = verdict?.marks.includes('solved') ?? false;
  const hasTriedNext = stages[passed]?.scenarios.some((id) => verdictOn(id));
  const searches = finished.flatMap(({ result }) => result?.handlers?.search ?? []);
  const isOverBudget = (verdict?.cost ?? 0) > challenge.budget;
  const list = (stage?: Stage, has = (id: string) => stage?.scenarios.includes(id) ?? true) => (
    <ul class="challenge-scenarios" aria-label="Scenarios">
      {scenarios
        .filter(({ id }) => has(id))
        .map((scenario) => (
          <ScenarioItem
            key={scenario.id}
            scenario={scenario}
            verdict={verdictOn(scenario.id)}
            isReplayed={replayed?.id === scenario.id}
            isWaiting={kit !== undefined && !(scenario.id in progress)}
            progress={progress[scenario.id]}
            onReplay={onReplay}
            onStory={onStory}
            kit={kit}
          />
        ))}
      {verdict?.cost !== undefined && has('normal') && (
        <li>
          <ItemHeading title="Budget" state={isOverBudget ? 'failed' : 'passed'} />
          <p>
            {describeCost(challenge, verdict)}
            {isSolved &&
              !verdict.marks.includes('optimised') &&
              ` At ${dollars(optimisedCost(challenge))} or less, it would also be optimised.`}
          </p>
        </li>
      )}
    </ul>
  );
  return (
    <section class="challenge-verdict" aria-labelledby="verdict-title">
      <h2
        id="verdict-title"
        class={isSolved || isAdvance ? 'is-passed' : ''}
        tabIndex={-1}
        aria-live="polite"
      >
        {submission ? headingOf(submission, stages.length) : emptyHeading}
      </h2>
      {isSolved && searches.map((search, index) => <p key={index}>{describeSearch(search)}</p>)}
      {isSolved && <NextStepLink steps={page.next} />}
      {isAdvance && hasTriedNext && (
        <p>Next is stage {passed + 1}. This is how your design does there so far.</p>
      )}
      {!submission && <p>Submit runs your design against the normal load and the hidden scenarios.</p>}
      {submission && !verdict && (
        <progress aria-label="Scenarios judged" max={scenarios.length + 1} value={done + 1} />
      )}
      {verdict && isOutdated && <p class="soft">You have changed the design since this verdict.</p>}
      {[note, ...(verdict?.problems ?? [])].map(
        (text) =>
          text && (
            <p key={text} class="is-failed">
              {kit?.message(text) ?? text.replaceAll('`', '')}
            </p>
          ),
      )}
      {verdict?.answer?.missed.map((text) => (
        <p key={text} class="is-failed">
          {text}{' '}
          <button type="button" class="button" onClick={props.onInvestigate}>
            Answer again
          </button>
        </p>
      ))}
      {verdict?.state !== 'rejected' &&
        scenarios.length > 0 &&
        (kit?.stageList(stages.slice(0, props.maxStages), passed, list) ?? list())}
    </section>
  );
}

export function NextStepLink({ steps }: { steps: ChallengePage['next'] }) {
  const next = steps.filter(isWayOn).find(({ track }) => track === undefined || track === chosenTrack.read());
  if (!next) return null;
  return (
    <p>
      <a class={next.track ? 'button button-main' : 'button'} href={next.href}>
        {next.label}: {next.title}
      </a>
    </p>
  );
}

function ItemHeading({ title, state }: { title: string; state: keyof typeof states }) {
  return (
    <h3>
      {title} <span class={`is-${state}`}>{states[state]}</span>
    </h3>
  );
}

interface ScenarioItemProps extends Pick<VerdictPanelProps, 'onReplay' | 'onStory' | 'kit'> {
  scenario: Scenario;
  verdict: ScenarioVerdict<Measurement> | undefined;
  isReplayed: boolean;
  isWaiting: boolean;
  /** The share of its run that is done, if the run reports that. */
  progress: number | undefined;
}

/** An overloaded design misses most objectives for one reason. The analysis has them all. */
const maxMisses = 3;

function ScenarioItem(props: ScenarioItemProps) {
  const { scenario, verdict, isReplayed, isWaiting, progress, onReplay, onStory, kit } = props;
  const { state = isWaiting ? 'waiting' : 'running', result } = verdict ?? {};
  const { why } = scenario;
  const search = result?.handlers?.search;
  const missed = result ? withoutStories(result) : (verdict?.missed ?? []);
  // While the learner edits handlers, the normal traffic may run at a lower load.
  const isHidden = scenario.id !== 'normal' || kit !== undefined;
  return (
    <li>
      <ItemHeading title={scenario.title} state={state} />
      {!verdict && progress !== undefined && <progress aria-label={scenario.title} value={progress} />}
      {search && <p>{describeSearch(search)}</p>}
      {missed.length > 0 && (
        <ul>
          {missed.slice(0, maxMisses).map((text) => (
            <li key={text}>{kit?.message(text, verdict?.line) ?? text}</li>
          ))}
          {missed.length > maxMisses && <li>…and {missed.length - maxMisses} more.</li>}
        </ul>
      )}
      {state === 'failed' && result?.gives && !missed.includes(result.gives.how) && <p>{result.gives.how}</p>}
      {state === 'failed' && result && kit?.stories(result, (story) => onStory(scenario, result, story))}
      {state === 'failed' && result && !(kit && scenario.id === 'normal') && (
        <p>{kit?.message(why) ?? why}</p>
      )}
      {result && result.moments.length > 0 && isHidden && (
        <button
          type="button"
          class="button"
          aria-label={`Replay ${scenario.title}`}
          aria-pressed={isReplayed}
          onClick={() => onReplay(isReplayed ? undefined : scenario)}
        >
          Replay
        </button>
      )}
    </li>
  );
}
