import { basename } from 'node:path';
import { writeNodeEngine } from '../loaders/bundles/engine-bundle.ts';
import type { LoadedKata } from '../loaders/katas/katas.ts';
import type { Files } from '../domain/files.ts';
import type { Report } from '../domain/report.ts';
import { createNodeRuntime } from '../grading/runtimes/node/runtime.ts';
import { findSubmissions } from './submissions/find-submissions.ts';
import type { SearchOptions } from './submissions/find-submissions.ts';
import { openJudge, withoutTests } from './judge-submission.ts';
import type { KataGrader } from './judge-submission.ts';
import { inLanes } from './worker-pool.ts';
import type { LedgerEntry, Ledger } from './ledger.ts';
import { toRow } from './row.ts';
import type { Row } from './row.ts';
import { isInShard } from './shard.ts';
import type { Shard } from './shard.ts';
import type { Submission } from './submissions/submission.ts';

/** What is to be graded, and how. */
export interface ClassRequest {
  paths: readonly string[];
  /** The katas that count, and the names of all that there are. */
  katas: readonly LoadedKata[];
  known: readonly string[];
  /** How many engines run at once. */
  lanes: number;
  /** The folder of the results: what lies there is nobody's work. */
  out?: string;
  /** The part of the class that is to be graded; without, all of it. */
  shard?: Shard;
}

/**
 * Grades all submissions into the ledger; `tell` hears of each as soon as it is decided. Resolves to whether each that could
 * be run was: if not, it is this computer's fault, and another time may do.
 */
export async function gradeClass(
  { paths, katas, known, lanes, out, shard }: ClassRequest,
  ledger: Ledger,
  onRow: (row: Row) => void,
): Promise<boolean> {
  const engine = await writeNodeEngine();
  const runtime = createNodeRuntime(engine);
  const graders = new Map<string, Promise<KataGrader>>();
  const graderFor = (slug: string): Promise<KataGrader> | undefined => {
    const kata = katas.find((one) => one.kata.slug === slug);
    if (kata && !graders.has(slug)) graders.set(slug, openJudge(kata, runtime, basename(engine)));
    return graders.get(slug);
  };
  let ok = true;
  const record = async (entry: LedgerEntry, grader?: KataGrader): Promise<boolean> => {
    await ledger.add(entry);
    onRow(toRow(entry, grader?.loaded.kata));
    return true;
  };
  const search = { katas, slugs: new Set(known), ...(out !== undefined && { except: out }) };
  await inLanes(findAll(paths, search, shard), lanes, async (submission, othersWaiting) => {
    const { kata: slug, problem } = submission;
    const grader = slug === undefined ? undefined : await graderFor(slug);
    if (!grader || problem !== undefined)
      return record(toEntry(submission, problem ?? unknownKata(slug, known)));
    const key = grader.keyOf(submission.files);
    const report = (await ledger.find(key)) ?? (await grader.judge(submission.files, othersWaiting));
    if (!report) return false;
    const entry = toEntry(submission, undefined, grader);
    if (report.death?.kind === 'crash') {
      ok = false;
      return record({ ...entry, problem: report.death.message }, grader);
    }
    return record({ ...entry, key, report: withoutLogs(report) }, grader);
  });
  return ok;
}

/** Exports hold work on every kata: with `--kata`, the rest of them is left out. */
async function* findAll(
  paths: readonly string[],
  search: SearchOptions,
  shard?: Shard,
): AsyncGenerator<Submission> {
  const wanted = new Set(search.katas.map(({ kata }) => kata.slug));
  for (const path of paths) {
    for await (const submission of findSubmissions(path, search)) {
      const { kata } = submission;
      const isOther = kata !== undefined && search.slugs.has(kata) && !wanted.has(kata);
      if (!isOther && (!shard || isInShard(shard, submission.source))) yield submission;
    }
  }
}

const unknownKata = (slug: string | undefined, known: readonly string[]): string =>
  `There is no kata \`${slug ?? ''}\` here, only ${known.map((name) => `\`${name}\``).join(', ')}.`;

function toEntry(submission: Submission, problem?: string, grader?: KataGrader): LedgerEntry {
  const { name, source, kata, version, files, notes } = submission;
  const current = grader?.loaded.kata.version;
  const starterFiles = grader?.loaded.starter ?? {};
  return {
    submission: name,
    source,
    kata,
    version: version ?? current,
    files: changedFiles(withoutTests(files), starterFiles),
    notes: [
      ...notes,
      ...(version === undefined || version === current ? [] : [versionNote(version, current)]),
    ],
    problem,
  };
}

const versionNote = (submitted: number, current = 0): string =>
  `Written for version ${String(submitted)} of this kata, and graded by version ${String(current)}.`;

const changedFiles = (files: Files, starterFiles: Files): Files =>
  Object.fromEntries(Object.entries(files).filter(([path, text]) => starterFiles[path] !== text));

/** A report without what is long and helps nobody but its writer: printed lines and traces. */
const withoutLogs = (report: Report): Report => ({
  ...report,
  stages: report.stages.map((stage) => ({
    ...stage,
    console: [],
    tests: stage.tests.map((test) => ({
      ...test,
      console: [],
      failures: test.failures.map((failure) => ({ ...failure, trace: undefined })),
    })),
  })),
});
