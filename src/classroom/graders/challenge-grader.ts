import { join } from 'node:path';
import { designFileName } from '../../domain/course/challenge.ts';
import type { Files } from '../../domain/files.ts';
import { once } from '../../domain/once.ts';
import type { Failure, Report, TestReport } from '../../domain/report.ts';
import { budgetTest, challengeStage } from '../../domain/scoring/points.ts';
import { readHandlers, readParts } from '../../lab/challenge/admit.ts';
import { describeCost } from '../../lab/challenge/describe.ts';
import { judgeText } from '../../lab/challenge/judge-submission.ts';
import { type Simulate, type Verdict } from '../../lab/challenge/judge.ts';
import type { Challenge } from '../../lab/challenge/schema.ts';
import type { Measurement } from '../../lab/engine/measure.ts';
import { formatCause, formatStory } from '../../lab/handlers/story/story-text.ts';
import { handlersFile } from '../../lab/handlers/trail.ts';
import type { LoadedChallenge } from '../../loaders/challenges/challenges.ts';
import { readFiles } from '../../loaders/files/folder.ts';
import { root } from '../../loaders/root.ts';
import { challengeExercise } from '../exercise.ts';
import { hash, type KataGrader } from './kata-grader.ts';

/** Grades a design by judging it again, with the lab's built-in components. `engine` identifies the sandbox's version. */
export async function createChallengeGrader(
  loaded: LoadedChallenge,
  simulate: Simulate<Measurement>,
  engine: string,
  isPartial = false,
): Promise<KataGrader> {
  const { challenge, scenarios } = loaded;
  const read = (folder: string) => readFiles(join(root, 'src', folder));
  const sandbox = challenge.handlers ? [engine, await read('grading'), await read('kit')] : [];
  // Including one of its lessons in the course does not change how a challenge is graded.
  const rules = { ...challenge, lessons: [] };
  const common = hash([rules, scenarios, await read('lab'), ...sandbox]);
  return {
    loaded: challengeExercise(loaded),
    standard: hash([common, isPartial]),
    keyOf: (files) => hash([common, files[designFileName]]),
    grade: (files) => gradeDesign(loaded, files, simulate),
    gradeStarter: once(() => gradeDesign(loaded, startingDesign(challenge), simulate)),
    // The budget is the last test, and a passed one has the cost as its title.
    notesOn: ({ state, stages }) =>
      state === 'passed' ? (stages[0]?.tests.at(-1)?.path.slice(1) ?? []) : [],
  };
}

export const startingDesign = ({ start }: Challenge): Files => ({
  [designFileName]: JSON.stringify({ parts: start }),
});

/** Adds the handlers in a design as a file of their own, for listings and the similarity check. */
export function withHandlersFile(files: Files): Files {
  const text = files[designFileName] ?? '';
  const handlers = typeof readParts(text) === 'string' ? undefined : readHandlers(text);
  return handlers === undefined ? files : { ...files, [handlersFile]: handlers };
}

export const gradeDesign = async (
  { challenge, scenarios }: Pick<LoadedChallenge, 'challenge' | 'scenarios'>,
  files: Files,
  simulate: Simulate<Measurement>,
): Promise<Report> =>
  toReport(challenge, await judgeText(challenge, scenarios, files[designFileName] ?? '', simulate));

function toReport(challenge: Challenge, verdict: Verdict<Measurement>): Report {
  const { problems, answer, cost } = verdict;
  const scenarios = answer ? [answer, ...verdict.scenarios] : verdict.scenarios;
  const tests = scenarios.map(({ id, title, missed, result }) => {
    // A private scenario is in no stage, and its story is left out.
    const stage = challenge.handlers?.stages.find((one) => one.scenarios.includes(id));
    const { advice, stories: [story] = [] } = result?.handlers ?? {};
    const cause = stage && story?.cause && formatCause(story.cause);
    const details = { why: advice?.text ?? cause, story: stage && story && formatStory(story) };
    return toTest(id, stage ? [stage.title, title] : [title], missed, details);
  });
  if (cost !== undefined) {
    const text = describeCost(challenge, verdict);
    tests.push(
      cost <= challenge.budget
        ? toTest(budgetTest, ['Budget', text], [])
        : toTest(budgetTest, ['Budget'], [text]),
    );
  }
  const state = verdict.state === 'solved' ? 'passed' : 'failed';
  const failures = problems.map((message) => ({ kind: 'error' as const, message }));
  const [message] = scenarios.find(({ isFault }) => isFault)?.missed ?? [];
  return {
    run: challenge.slug,
    ...(message !== undefined && { death: { kind: 'crash', message } }),
    state,
    stages: [{ id: challengeStage.id, state, tests, failures, console: [] }],
  };
}

/** `details` explain the first failure. */
const toTest = (id: string, path: string[], missed: string[], details?: Partial<Failure>): TestReport => ({
  id,
  stage: challengeStage.id,
  path,
  outcome: missed.length === 0 ? 'passed' : 'failed',
  failures: missed.map((message, index) => ({ kind: 'assertion', message, ...(index === 0 && details) })),
  console: [],
});
