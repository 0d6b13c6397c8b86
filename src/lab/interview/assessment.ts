/** What the report of a mock interview says, from the verdicts on its submissions. */
import { countStages, interviewMinutes } from '../../domain/course/challenge.ts';
import type { InterviewSkill } from '../../domain/course/lesson.ts';
import { fingerprint } from '../../domain/fingerprint.ts';
import { describeCost } from '../challenge/describe.ts';
import type { SubmittedDesign } from '../challenge/judge-submission.ts';
import type { Verdict } from '../challenge/judge.ts';
import type { Challenge, Stage } from '../challenge/schema.ts';
import type { Measurement } from '../engine/measure.ts';
import {
  minuteMs,
  phaseOf,
  phaseOfStage,
  phases,
  type Answer,
  type Attempt,
  type Quantities,
} from './attempt.ts';
import { estimatesOf, markEstimate, measureQuantities, type EstimateMark } from './estimates.ts';

export function fingerprintDesign({ parts, handlers = '' }: SubmittedDesign): string {
  return fingerprint({ parts: JSON.stringify(parts), handlers });
}

/** What an attempt keeps of a verdict. */
export function summariseVerdict(
  challenge: Challenge,
  design: SubmittedDesign,
  verdict: Verdict<Measurement>,
): Pick<Answer, 'design' | 'marks' | 'failures' | 'measured'> {
  const unpassed = verdict.scenarios.filter(({ state }) => state !== 'passed');
  const failures = unpassed.map(({ id, title, missed }) => ({ scenario: id, title, text: missed[0] ?? '' }));
  if ((verdict.cost ?? 0) > challenge.budget)
    failures.push({ scenario: 'normal', title: 'Budget', text: describeCost(challenge, verdict) });
  // An overloaded design repeats calls and drops writes, so a right estimate would not match it.
  const normal = verdict.scenarios.find(({ id, state }) => id === 'normal' && state === 'passed')?.result;
  return {
    design: fingerprintDesign(design),
    marks: verdict.marks,
    failures,
    measured: normal && measureQuantities(design.parts, normal),
  };
}

export interface StageOutcome {
  title: string;
  phase: number;
  /** `broken`: it was passed, but the last submission fails it. */
  state: 'passed' | 'broken' | 'not-passed' | 'not-asked';
  /** When it was first passed. */
  passedAtMs: number | undefined;
  /** The latest failure of each of its scenarios, the most recent first. */
  failures: Answer['failures'];
}

export function stageOutcomes(attempt: Attempt, stages: readonly Stage[]): StageOutcome[] {
  const { answers } = attempt;
  const mostPassed = Math.max(0, ...answers.map(({ marks }) => countStages(marks)));
  const lastPassed = countStages(answers.at(-1)?.marks ?? []);
  const hasReachedCanvas = phaseOf(attempt) >= phases.diagram;
  const stateOf = (index: number): StageOutcome['state'] => {
    if (index < lastPassed) return 'passed';
    if (index < mostPassed) return 'broken';
    return index === mostPassed && hasReachedCanvas ? 'not-passed' : 'not-asked';
  };
  const allFailures = answers.toReversed().flatMap(({ failures }) => failures);
  return stages.map((stage, index) => {
    const own = allFailures.filter(({ scenario }) => stage.scenarios.includes(scenario));
    return {
      title: stage.title,
      phase: phaseOfStage(stages, index),
      state: stateOf(index),
      passedAtMs: answers.find(({ marks }) => countStages(marks) > index)?.elapsedMs,
      failures: own.filter((failure) => own.find(({ title }) => title === failure.title) === failure),
    };
  });
}

export interface MarkedEstimate {
  name: keyof Quantities;
  estimate: number;
  /** Undefined if no submission met the objectives at the normal load. */
  outcome: (EstimateMark & { measured: number }) | undefined;
}

/**
 * The submission that passed the question about scale, or else the last that was measured. Later designs also answer
 * questions that the learner did not know when estimating.
 */
export function answerToMarkAgainst({ answers }: Attempt): Answer | undefined {
  const measured = answers.filter((answer) => answer.measured);
  return measured.find(({ failures }) => failures.length === 0) ?? measured.at(-1);
}

/** Empty if the estimates were never completed. */
export function markEstimates(attempt: Attempt): MarkedEstimate[] {
  if (phaseOf(attempt) <= phases.estimates) return [];
  const estimates = estimatesOf(attempt);
  const measured = answerToMarkAgainst(attempt)?.measured;
  const names = ['load', 'storage', 'cost'] as const;
  return names.map((name) => ({
    name,
    estimate: estimates[name],
    outcome: measured && { ...markEstimate(name, estimates[name], measured[name]), measured: measured[name] },
  }));
}

/** The skills in which a finished attempt had trouble. */
export function weakSkills(attempt: Attempt, stages: readonly Stage[]): InterviewSkill[] {
  const outcomes = stageOutcomes(attempt, stages);
  const troubled = outcomes.filter(({ state, failures }) => state === 'not-passed' || failures.length > 0);
  const hadTroubleIn = (phase: number): boolean => troubled.some((outcome) => outcome.phase === phase);
  const isWeak: Record<InterviewSkill, boolean> = {
    timing: attempt.countedMs >= interviewMinutes * minuteMs,
    estimates: markEstimates(attempt).some(({ outcome }) => outcome && outcome.grade !== 'close'),
    scaling: hadTroubleIn(phases.scaling),
    failures: hadTroubleIn(phases.failures),
  };
  const skills = Object.keys(isWeak) as InterviewSkill[];
  return skills.filter((skill) => isWeak[skill]);
}
