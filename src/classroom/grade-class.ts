import { basename } from 'node:path';
import { writeNodeEngine } from '../loaders/bundles/engine-bundle.ts';
import type { LoadedKata } from '../loaders/katas/katas.ts';
import type { Files } from '../domain/files.ts';
import type { Report } from '../domain/report.ts';
import { createNodeRuntime } from '../grading/runtimes/node/runtime.ts';
import { findSubmissions } from './find.ts';
import type { Search } from './find.ts';
import { openJudge, withoutTests } from './judge-submission.ts';
import type { KataJudge } from './judge-submission.ts';
import { inLanes } from './worker-pool.ts';
import type { Entry, Ledger } from './ledger.ts';
import { toRow } from './row.ts';
import type { Row } from './row.ts';
import { isIn } from './shard.ts';
import type { Shard } from './shard.ts';
import type { Submission } from './submission.ts';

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
  tell: (row: Row) => void,
): Promise<boolean> {
  const engine = await writeNodeEngine();
  const runtime = createNodeRuntime(engine);
  const judges = new Map<string, Promise<KataJudge>>();
  const judgeOf = (slug: string): Promise<KataJudge> | undefined => {
    const kata = katas.find((one) => one.kata.slug === slug);
    if (kata && !judges.has(slug)) judges.set(slug, openJudge(kata, runtime, basename(engine)));
    return judges.get(slug);
  };
  let isWell = true;
  const decide = async (entry: Entry, judge?: KataJudge): Promise<boolean> => {
    await ledger.add(entry);
    tell(toRow(entry, judge?.loaded.kata));
    return true;
  };
  const search = { katas, slugs: new Set(known), ...(out !== undefined && { except: out }) };
  await inLanes(findAll(paths, search, shard), lanes, async (submission, isHurried) => {
    const { kata: slug, problem } = submission;
    const judge = slug === undefined ? undefined : await judgeOf(slug);
    if (!judge || problem !== undefined) return decide(toEntry(submission, problem ?? unknown(slug, known)));
    const key = judge.keyOf(submission.files);
    const report = (await ledger.find(key)) ?? (await judge.judge(submission.files, isHurried));
    if (!report) return false;
    const entry = toEntry(submission, undefined, judge);
    if (report.death?.kind === 'crash') {
      isWell = false;
      return decide({ ...entry, problem: report.death.message }, judge);
    }
    return decide({ ...entry, key, report: slim(report) }, judge);
  });
  return isWell;
}

/** Exports hold work on every kata: with `--kata`, the rest of them is left out. */
async function* findAll(paths: readonly string[], search: Search, shard?: Shard): AsyncGenerator<Submission> {
  const wanted = new Set(search.katas.map(({ kata }) => kata.slug));
  for (const path of paths) {
    for await (const submission of findSubmissions(path, search)) {
      const { kata } = submission;
      const isOther = kata !== undefined && search.slugs.has(kata) && !wanted.has(kata);
      if (!isOther && (!shard || isIn(shard, submission.source))) yield submission;
    }
  }
}

const unknown = (slug: string | undefined, known: readonly string[]): string =>
  `There is no kata \`${slug ?? ''}\` here, only ${known.map((name) => `\`${name}\``).join(', ')}.`;

function toEntry(submission: Submission, problem?: string, judge?: KataJudge): Entry {
  const { name, source, kata, version, files, notes } = submission;
  const current = judge?.loaded.kata.version;
  const given = judge?.loaded.starter ?? {};
  return {
    submission: name,
    source,
    kata,
    version: version ?? current,
    files: ownFiles(withoutTests(files), given),
    notes: [
      ...notes,
      ...(version === undefined || version === current ? [] : [otherVersion(version, current)]),
    ],
    problem,
  };
}

const otherVersion = (theirs: number, ours = 0): string =>
  `Written for version ${String(theirs)} of this kata, and graded by version ${String(ours)}.`;

const ownFiles = (files: Files, given: Files): Files =>
  Object.fromEntries(Object.entries(files).filter(([path, text]) => given[path] !== text));

/** A report without what is long and helps nobody but its writer: printed lines and traces. */
const slim = (report: Report): Report => ({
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
