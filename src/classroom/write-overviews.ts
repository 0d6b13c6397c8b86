import { mkdir, open, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { LoadedKata } from '../loaders/katas/katas.ts';
import type { TestReport } from '../domain/report.ts';
import { titleOf } from '../checks/kata/rules/check-reports.ts';
import { findAlike } from './similarity.ts';
import type { Prints } from './similarity.ts';
import { gradesCsv } from './grades-csv.ts';
import { junitFrame, junitSuite } from './junit.ts';
import type { Entry, Ledger } from './ledger.ts';
import { writeAssets } from './page/assets.ts';
import { mostPairs } from './page/alike-section.ts';
import { classPage } from './page/class-page.ts';
import type { KataOverview, Obstacle } from './page/class-page.ts';
import { pairPage } from './page/pair-page.ts';
import { reportPage } from './page/report-page.ts';
import { inOrder, toStanding } from './standing.ts';
import type { Standing } from './standing.ts';
import { allPassages, winnow } from './winnow.ts';

/** What is gathered of a kata while the ledger is read. */
interface Gathered {
  loaded: LoadedKata;
  given: Set<number>;
  standings: Standing[];
  prints: Prints[];
  obstacles: Map<string, Obstacle>;
}

/** Writes what people and other programs read of a class into the folder `out`: tables, pages, and a page for each submission. */
export async function writeOverviews(
  out: string,
  ledger: Ledger,
  katas: readonly LoadedKata[],
): Promise<void> {
  for (const folder of ['reports', 'pairs']) await mkdir(join(out, folder), { recursive: true });
  await writeAssets(out);
  const gathered = new Map(katas.map((loaded) => [loaded.kata.slug, begin(loaded)]));
  const unread: Standing[] = [];
  await writeWhole(join(out, 'junit.xml'), async (write) => {
    await write(junitFrame.head);
    for await (const entry of ledger.entries()) {
      await write(junitSuite(entry));
      const kata = gathered.get(entry.kata ?? '');
      const standing = toStanding(entry, kata?.loaded.kata);
      if (!kata || !entry.report) unread.push(standing);
      else {
        gather(entry, standing, kata);
        await writeFile(join(out, standing.page), reportPage(entry, standing, kata.loaded.kata));
      }
    }
    await write(junitFrame.foot);
  });
  const overviews: KataOverview[] = [];
  for (const kata of gathered.values()) {
    if (kata.standings.length > 0) overviews.push(await sumUp(kata, out, ledger));
  }
  const all = [...overviews.flatMap(({ standings }) => standings), ...unread];
  await writeWhole(join(out, 'grades.csv'), (write) => write(gradesCsv(inOrder(all))));
  await writeWhole(join(out, 'index.html'), (write) => write(classPage(overviews, inOrder(unread))));
}

const begin = (loaded: LoadedKata): Gathered => ({
  loaded,
  given: new Set(allPassages(loaded.starter).map(({ hash }) => hash)),
  standings: [],
  prints: [],
  obstacles: new Map(),
});

function gather({ source, files, report }: Entry, standing: Standing, kata: Gathered): void {
  kata.standings.push(standing);
  kata.prints.push({ id: source, hashes: winnow(files, kata.given) });
  for (const test of report?.stages.flatMap(({ tests }) => obstaclesIn(tests)) ?? []) {
    const known = kata.obstacles.get(test.id) ?? { stage: test.stage, test: titleOf(test), fails: 0 };
    kata.obstacles.set(test.id, { ...known, fails: known.fails + 1 });
  }
}

/** The tests that stop somebody. Whoever fails more than half of a stage has hardly begun it, and tells nothing of its tests. */
function obstaclesIn(tests: readonly TestReport[]): TestReport[] {
  const failed = tests.filter(({ outcome }) => outcome !== 'passed' && outcome !== 'lost');
  return failed.length <= tests.length / 2 ? failed : [];
}

/** So many tests are named. */
const mostObstacles = 8;

async function sumUp(
  { loaded: { kata }, given, standings, prints, obstacles }: Gathered,
  out: string,
  ledger: Ledger,
): Promise<KataOverview> {
  const alike = findAlike(prints);
  const pairPages: string[] = [];
  for (const [index, pair] of alike.pairs.slice(0, mostPairs).entries()) {
    const [one, other] = await Promise.all(pair.ids.map((source) => ledger.read(source, kata.slug)));
    const page = `pairs/${kata.slug}-${String(index + 1)}.html`;
    if (one && other) await writeFile(join(out, page), pairPage(one, other, pair, given));
    pairPages.push(page);
  }
  return {
    kata,
    standings: inOrder(standings),
    obstacles: [...obstacles.values()].sort((a, b) => b.fails - a.fails).slice(0, mostObstacles),
    alike,
    pairPages,
  };
}

/** Writes a file piece by piece, and puts it in its place when it is whole: who reads it meanwhile sees the last one. */
async function writeWhole(
  path: string,
  work: (write: (text: string) => Promise<void>) => Promise<void>,
): Promise<void> {
  const file = await open(`${path}.part`, 'w');
  try {
    await work((text) => file.appendFile(text));
  } finally {
    await file.close();
  }
  await rename(`${path}.part`, path);
}
