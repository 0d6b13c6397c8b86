import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { Files } from '../../domain/files.ts';
import { createLimiter } from '../../domain/limiter.ts';
import type { Report } from '../../domain/report.ts';
import { runHandlersInSandbox } from '../../grading/core/handler-run.ts';
import { writeFileAtomically } from '../../grading/runtimes/node/code-cache.ts';
import { createNodeRuntime } from '../../grading/runtimes/node/runtime.ts';
import { measureRun } from '../../lab/engine/measure.ts';
import { chooseSolution } from '../best-solution.ts';
import { gradeDesign, startingDesign } from '../graders/challenge-grader.ts';
import { gradeWorkspace, toPythonRequest, toWorkspace } from '../graders/grade-workspace.ts';
import { earnedPoints } from '../../domain/scoring/points.ts';
import { withBaseline } from '../../domain/scoring/starter-baseline.ts';
import { listFolder } from '../submissions/file-entries.ts';
import { readHandIn } from '../submissions/read-hand-in.ts';
import type { Submission } from '../submissions/submission.ts';
import { isPython, usesPythonLibrary } from '../submissions/python.ts';
import { autograderFiles, type AutograderData } from './autograder-data.ts';
import { notGraded, toGradescopeResults, type GradescopeResults } from './gradescope-results.ts';

/**
 * Grades the files in the folder `dir`. `engine` is the path of the Node engine. Throws if the engine does not start:
 * that is not the student's fault, so it must not become a score.
 */
export async function gradeSubmission(
  data: AutograderData,
  dir: string,
  engine: string,
): Promise<GradescopeResults> {
  const all = await readSubmissions(data, dir);
  const own = all.filter(({ kata }) => kata === data.exercise.slug);
  const solutionsOf = (one: Submission): Submission[] => [one, ...(one.alternatives ?? [])];
  const latest = own
    .filter((one) => solutionsOf(one).some(({ problem }) => problem === undefined))
    .sort((a, b) => a.revision - b.revision || (a.savedAt ?? 0) - (b.savedAt ?? 0))
    .at(-1);
  if (!latest) {
    const { problem = `These files have no work on “${data.exercise.title}”.`, notes = [] } =
      own[0] ?? all[0] ?? {};
    return notGraded(problem, notes);
  }
  const others = all
    .filter((one) => one.source !== latest.source || one.revision !== latest.revision)
    .flatMap(solutionsOf);
  const labels = new Set(others.flatMap(({ label }) => label ?? []));
  for (const { label = '' } of solutionsOf(latest)) labels.delete(label);
  const skipped =
    labels.size > 0
      ? [`Only the latest work on this exercise was graded, and not ${[...labels].join(', ')}.`]
      : [];
  const gradeBest = async (onlyPublic: boolean): Promise<Graded> => {
    const graded: Graded[] = [];
    for (const work of solutionsOf(latest)) graded.push(await gradeSolution(data, work, engine, onlyPublic));
    const pointsOf = ({ report }: Graded): number | null =>
      report ? earnedPoints(data.exercise, report) : null;
    const { best, notes } = chooseSolution(graded, pointsOf, !onlyPublic);
    return { ...best, notes: [...skipped, ...notes, ...best.notes] };
  };
  const { report, problem = '', notes } = await gradeBest(false);
  if (!report) return notGraded(problem, notes);
  // The visible choice depends only on public tests, because it would otherwise reveal results of the private ones.
  const preview = data.publicTests && (await gradeBest(true));
  return toGradescopeResults(data, { report, notes }, preview);
}

type Graded = Submission & { report?: Report };

async function gradeSolution(
  data: AutograderData,
  work: Submission,
  engine: string,
  onlyPublic: boolean,
): Promise<Graded> {
  if (work.problem !== undefined) return work;
  const { subject, exercise } = data;
  const python = 'challenge' in subject ? undefined : subject.python;
  if (work.program ? !python || !usesPythonLibrary(work.files) : !python && isPython(work.files)) {
    const more = python ? ', and Python that uses the starter’s library' : '';
    return { ...work, problem: `This autograder runs only TypeScript and JavaScript${more}.` };
  }
  const report = await gradeFiles(data, work.files, engine, onlyPublic);
  if (onlyPublic || !exercise.weights || report.state === 'passed') return { ...work, report };
  const starter =
    'challenge' in subject
      ? startingDesign(subject.challenge)
      : (isPython(work.files) && python?.starter) || {};
  return { ...work, report: withBaseline(report, await gradeFiles(data, starter, engine, false)) };
}

async function readSubmissions(
  { exercise: { slug }, subject }: AutograderData,
  dir: string,
): Promise<Submission[]> {
  const search = {
    slugs: new Set([slug]),
    ...('challenge' in subject
      ? { katas: [], challenges: [slug], handlers: new Map([[slug, subject.challenge.handlers?.starter]]) }
      : {
          katas: [{ kata: { slug, entry: subject.entry }, starter: subject.starter, python: subject.python }],
        }),
  };
  const handIn = { student: { key: '', name: '' }, source: '.', files: await listFolder(dir), notes: [] };
  const found: Submission[] = [];
  for await (const submission of readHandIn(handIn, search)) found.push(submission);
  return found;
}

/** Extracts the Python runtime that lies beside `engine`, and returns its path. */
async function unpackPython(engine: string): Promise<string> {
  const path = `${engine}.python`;
  const compressed = join(dirname(engine), autograderFiles.python);
  if (!existsSync(path)) writeFileAtomically(path, gunzipSync(await readFile(compressed)));
  return path;
}

/** Gradescope's container may have less than one core. */
const oneAtATime = createLimiter(1);

async function gradeFiles(
  { exercise, subject }: AutograderData,
  files: Files,
  engine: string,
  onlyPublic: boolean,
): Promise<Report> {
  const runtime = createNodeRuntime(
    engine,
    isPython(files) ? { pythonPack: await unpackPython(engine) } : {},
  );
  let report: Report | undefined;
  if ('challenge' in subject) {
    const scenarios = subject.scenarios.filter((one) => !onlyPublic || !one.private);
    report = await gradeDesign({ ...subject, scenarios }, files, async (run) =>
      run.program ? oneAtATime(() => runHandlersInSandbox(subject.simulator, run, runtime)) : measureRun(run),
    );
  } else {
    const { starter, solutionPaths, limits, python, packages, suites, publicSuites = [] } = subject;
    const stages = onlyPublic ? publicSuites : suites;
    const request =
      python && isPython(files)
        ? toPythonRequest(
            { kata: { slug: exercise.slug, limits, ...python.declared }, starter, python },
            files,
            stages,
          )
        : { files: toWorkspace(files, starter, solutionPaths), stages, limits, scripts: { packages } };
    report = await gradeWorkspace(request, runtime, { everyTest: exercise.weights !== undefined });
  }
  if (!report || report.death?.kind === 'crash')
    throw new Error(report?.death?.message ?? 'The run was stopped.');
  return report;
}
