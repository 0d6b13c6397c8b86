import { copyFile, mkdir, readdir } from 'node:fs/promises';
import { basename, join, resolve } from 'node:path';
import { loadKatas } from '../loaders/katas/katas.ts';
import { CourseError } from '../domain/course-error.ts';
import { openLedger, resultsIn } from '../classroom/ledger.ts';
import { printRow } from '../classroom/print-row.ts';
import { toRow } from '../classroom/row.ts';
import { missingParts } from '../classroom/shard.ts';
import { writeOverviews } from '../classroom/write-overviews.ts';

/**
 * The command `merge`: joins what `grade --shard` has left in `folders`, or in folders below them, and writes the overviews
 * of the whole class into `out`. Resolves to whether no part is missing.
 */
export async function mergeCommand(
  folder: string,
  folders: readonly string[],
  out: string,
  json: boolean,
): Promise<boolean> {
  const own = resultsIn(resolve(out));
  const found = (await Promise.all(folders.map(findResults))).flat();
  if (found.length === 0) {
    const names = folders.map((name) => `\`${name}\``).join(', ');
    throw new CourseError(
      `There are no results in ${names}`,
      'Name the folders that `grade --out` was given.',
    );
  }
  await mkdir(own, { recursive: true });
  for (const path of found) {
    const copy = join(own, basename(path));
    if (copy !== path) await copyFile(path, copy);
  }
  const katas = await loadKatas(folder);
  const bySlug = new Map(katas.map(({ kata }) => [kata.slug, kata]));
  const ledger = await openLedger(resolve(out));
  let count = 0;
  for await (const entry of ledger.entries()) {
    count += 1;
    const row = toRow(entry, bySlug.get(entry.kata ?? ''));
    if (json) console.log(JSON.stringify(row));
    else if (row.state === 'error') console.log(printRow(row));
  }
  await writeOverviews(resolve(out), ledger, katas);
  await ledger.close();
  const missing = missingParts((await readdir(own)).sort());
  for (const part of missing) console.error(`Part ${part} is missing, or was not graded to its end.`);
  if (!json) console.log(`${String(count)} submissions\nSee ${join(out, 'index.html')}`);
  return missing.length === 0;
}

/** The files that graders write, wherever they lie below `folder`: what is downloaded from a build server has a folder more. */
async function findResults(folder: string): Promise<string[]> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true }).catch(() => []);
  return entries
    .filter((entry) => entry.isFile() && /\.(?:jsonl|done)$/.test(entry.name))
    .filter(({ parentPath }) => basename(parentPath) === basename(resultsIn('')))
    .map(({ parentPath, name }) => resolve(parentPath, name));
}
