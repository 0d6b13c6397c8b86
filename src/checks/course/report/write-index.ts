import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { readAuthorFile } from '../../../loaders/files/read-source.ts';
import { contentDir } from '../../../loaders/course-files.ts';
import { shown } from '../../../loaders/problems.ts';
import { indexRuns, runLength } from './originality.ts';

/** The command `index`: writes `content/documents.runs` from the documents in `files`, which stay outside of the project. */
export async function writeIndex(files: readonly string[]): Promise<string> {
  const index = indexRuns(await Promise.all(files.map(async (file) => (await readAuthorFile(file)) ?? '')));
  const path = join(contentDir, 'documents.runs');
  await writeFile(path, index);
  return `${shown(path)}: the runs of ${String(runLength)} words of ${String(files.length)} documents, ${String(index.length)} bytes`;
}
