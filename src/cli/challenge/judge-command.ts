import { openSimulationPool } from '../../checks/challenge/simulation-pool.ts';
import { formatCheck } from '../../checks/kata/format.ts';
import { CourseError } from '../../domain/course-error.ts';
import { readAnswer } from '../../lab/challenge/admit.ts';
import { describeCost, dollars } from '../../lab/challenge/describe.ts';
import { judgeSubmission } from '../../lab/challenge/judge-submission.ts';
import {
  judge,
  judgeScenario,
  normalScenario,
  scenarioRun,
  type ScenarioVerdict,
  type Simulate,
} from '../../lab/challenge/judge.ts';
import type { Measurement, RunConfig } from '../../lab/engine/measure.ts';
import { formatCause, formatStory } from '../../lab/handlers/story/story-text.ts';
import type { Design } from '../../lab/model/design.ts';
import { formatDuration, formatNumber, formatPercent } from '../../lab/model/format.ts';
import { describeSource, type Overload } from '../../lab/model/overload.ts';
import { formatRequestTime } from '../../lab/handlers/latency/time-text.ts';
import { mayLackCapacity, withoutBlame } from '../../lab/model/analysis/capacity.ts';
import { describeSearch } from '../../lab/model/analysis/search-summary.ts';
import { chooseChallenges, loadChallenge } from '../../loaders/challenges/challenges.ts';
import { plainLine } from '../../local/terminal.ts';
import type { CommandOptions } from '../command-options.ts';
import { addReruns } from './add-reruns.ts';
import { findDesign, positiveInteger } from './find-design.ts';

/** `challenge judge`: prints the verdict on one design, with the metrics that an author tunes. Resolves to whether it passes. */
export async function judgeCommand(slug: string, name: string, options: CommandOptions): Promise<boolean> {
  await chooseChallenges([slug]);
  const loaded = await loadChallenge(slug);
  const { challenge, scenarios } = loaded;
  const { parts, design, handlers, text } = await findDesign(loaded, name);
  const run = { seed: positiveInteger('--seed', options.seed, 1), handlers, skipsDemand: !options.json };
  const all = [normalScenario(challenge), ...scenarios];
  const only = all.find(({ id }) => id === options.scenario);
  if (options.scenario !== undefined && !only) {
    const ids = all.map(({ id }) => `\`${id}\``).join(', ');
    throw new CourseError(`There is no scenario \`${options.scenario}\``, `Available: ${ids}.`);
  }
  const pool = openSimulationPool();
  const runs = new Map(all.map((each) => [each.id, scenarioRun(challenge, design, each, run)]));
  const format = (verdict: ScenarioVerdict<Measurement>): string =>
    formatScenario(verdict, design, challenge.handlers?.invariants ?? {});
  /** Text does not wait for the demand or the reruns. JSON is one document, which contains them. */
  const print = async (
    json: object,
    lines: string[],
    verdicts: ScenarioVerdict<Measurement>[],
  ): Promise<void> => {
    if (!options.json) {
      console.log(lines.join('\n'));
      const measuring = verdicts.map((verdict) => formatDemand(verdict, runs.get(verdict.id), pool.simulate));
      for (const text of await Promise.all(measuring)) if (text) console.log(`\n${text}`);
    }
    const reruns = await addReruns(verdicts, runs, pool);
    if (options.json) console.log(JSON.stringify(json, null, 2));
    else if (reruns.length > 0) console.log(['', ...reruns].join('\n'));
  };
  try {
    if (only) {
      const verdict = await judgeScenario<Measurement>(challenge, design, only, pool.simulate, run);
      await print(verdict, [format(verdict)], [verdict]);
      return verdict.state === 'passed';
    }
    // The author's own designs have no answer to a review or an incident.
    const submitted = text === undefined ? undefined : { parts, handlers, answer: readAnswer(text) };
    const verdict = submitted
      ? await judgeSubmission<Measurement>(challenge, scenarios, submitted, pool.simulate, run)
      : await judge<Measurement>(challenge, scenarios, parts, pool.simulate, run);
    const cost = verdict.cost === undefined ? '' : ` ${describeCost(challenge, verdict)}`;
    const lines = [
      ...verdict.problems.map(plainLine),
      ...(verdict.answer ? [format(verdict.answer)] : []),
      ...verdict.scenarios.map(format),
      `\n${headings[verdict.state]}${cost}`,
    ];
    await print(verdict, lines, verdict.scenarios);
    return verdict.state === 'solved';
  } finally {
    await pool.close();
  }
}

const headings = {
  solved: 'Solved.',
  failed: 'Not solved.',
  'not-judged': 'Not judged.',
  rejected: 'Rejected.',
};

function formatScenario(
  { id, missed, result: judged }: ScenarioVerdict<Measurement>,
  design: Design,
  invariants: Record<string, string>,
): string {
  const result = judged && mayLackCapacity(judged) ? withoutBlame(judged) : judged;
  const search = result?.handlers?.search;
  const check = formatCheck({
    title: id,
    about: search ? describeSearch(search) : result && `${formatNumber(result.sent)} requests`,
    problems: result ? formatProblems(result, invariants) : missed.map(plainLine),
  });
  const findings = result ? formatHandlers(result, design).map(plainLine) : [];
  const metrics = result && !search ? formatMetrics(result, id === 'normal') : [];
  return [check, ...findings, ...metrics].join('\n        ');
}

/** Measures the demand in a run that may have lacked capacity, and says what is to blame, if anything is. */
async function formatDemand(
  { id, result: measured }: ScenarioVerdict<Measurement>,
  run: RunConfig | undefined,
  simulate: Simulate<Measurement>,
): Promise<string | undefined> {
  if (!run || !measured || !mayLackCapacity(measured)) return undefined;
  const explained = await simulate({ ...run, measured, skipsDemand: false });
  const result = 'failure' in explained ? measured : explained;
  const advice = result.handlers?.advice;
  const blame = [...formatBlame(result), ...(advice ? [plainLine(advice.text)] : [])];
  const lines = result.explanation.overloads?.map(formatOverload) ?? blame;
  return lines.length > 0 ? [`In ${id}:`, ...lines].join('\n') : undefined;
}

function formatBlame({ gives }: Measurement): string[] {
  return gives ? [plainLine(`Blame: ${gives.part}. ${gives.how}`)] : [];
}

/** The blame comes before its symptoms, and an invariant before what has broken it. */
function formatProblems(result: Measurement, invariants: Record<string, string>): string[] {
  const { violations, handlers } = result;
  const symptoms = violations.flatMap(({ text, invariant, story = -1 }) => {
    const cause = handlers?.stories[story]?.cause;
    const expected = invariant && invariants[invariant];
    const failure = expected ? [`Expected: ${expected}`, `Observed: ${text}`] : [text];
    return cause ? [...failure, formatCause(cause)] : failure;
  });
  return [...formatBlame(result), ...symptoms.map(plainLine)];
}

function formatOverload(overload: Overload, index: number): string {
  const { part, headline, demand, capacity, unit, sources, remedy } = overload;
  const amounts = `Demand: ${formatNumber(demand, 3)} ${unit}. Capacity: ${formatNumber(capacity, 3)}.`;
  const details = [amounts, ...sources.map(describeSource), remedy];
  return [`${index === 0 ? 'Blame' : 'Also'}: ${part}. ${headline}`, ...details].map(plainLine).join('\n  ');
}

function formatHandlers({ handlers }: Measurement, design: Design): string[] {
  if (!handlers) return [];
  const { advice, stories, log } = handlers;
  return [
    ...(advice ? [advice.text] : []),
    ...stories
      .filter(({ time }, index) => index < 2 || time)
      .flatMap((story) => [
        story.title,
        ...formatStory(story),
        ...(story.time ? formatRequestTime(design, story.time) : []),
      ]),
    ...log.map((line) => `console: ${line}`),
  ];
}

function formatMetrics(result: Measurement, withCosts: boolean): string[] {
  const named = Object.entries(result.operations);
  const operations = (named.length > 0 ? named : [['all', result] as const]).map(
    ([name, { latencyMs, errors, degraded, data, stability }]) => {
      const { lost, deadLetters, duplicates, stale, ownStale } = data;
      const counts = Object.entries({ lost, deadLetters, duplicates, stale, ownStale }).filter(
        ([, count]) => count > 0,
      );
      const { worstWindow, recoveryMs } = stability;
      // Only a request that succeeds has a latency.
      if (errors === 1) return `${name}: errors ${formatPercent(errors)}`;
      return [
        `${name}: p99 ${formatDuration(latencyMs.p99)}, errors ${formatPercent(errors)}`,
        `worst window ${formatDuration(worstWindow.p99Ms)} and ${formatPercent(worstWindow.errors)}`,
        ...(recoveryMs > 0 ? [`recovery ${formatDuration(recoveryMs)}`] : []),
        ...(degraded > 0 ? [`degraded ${formatPercent(degraded)}`] : []),
        ...counts.map(([field, count]) => `${field} ${count}`),
      ].join(', ');
    },
  );
  const components = Object.entries(result.parts).flatMap(([id, { busy, busiest, hitRatio, cost }]) => {
    const facts = [
      ...(busy > 0 ? [`CPU ${formatPercent(busy)}, max ${formatPercent(busiest)}`] : []),
      ...(hitRatio === undefined ? [] : [`hits ${formatPercent(hitRatio)}`]),
      ...(withCosts && cost > 0 ? [dollars(cost)] : []),
    ];
    return facts.length > 0 ? [`${id} (${facts.join(', ')})`] : [];
  });
  return [...operations, components.join('; ')];
}
