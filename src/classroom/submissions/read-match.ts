import { isTestFile } from '../../domain/files.ts';
import { readText } from '../../loaders/files/decode-text.ts';
import { maxCodeBytes } from './file-entries.ts';
import type { FileEntry } from './file-entries.ts';
import type { KataMatch } from './match-kata.ts';
import { unreadable } from './submission.ts';
import type { Submission } from './submission.ts';

/** More files than any kata has; a folder that holds more is not somebody's solution. */
const maxFiles = 200;

/** Reads the code of one match from the files that belong to it. */
export async function readMatch(
  { folder, katas }: KataMatch,
  entries: readonly FileEntry[],
  { name, source }: Pick<Submission, 'name' | 'source'>,
): Promise<Submission> {
  const [kata, otherKata] = katas;
  if (otherKata !== undefined) {
    const slugs = katas.map((slug) => `\`--kata ${slug}\``);
    return unreadable(
      name,
      source,
      `These files may be for several katas: say which with ${slugs.join(' or ')}.`,
    );
  }
  const code = entries.filter(({ path }) => /\.[cm]?[jt]s$/.test(path) && !isTestFile(path));
  if (code.length > maxFiles) {
    return unreadable(
      name,
      source,
      `This folder holds ${String(code.length)} files of code: name the one that is meant.`,
      kata,
    );
  }
  const files: Record<string, string> = {};
  const notes: string[] = [];
  for (const entry of code) {
    const path = entry.path.slice(folder.length);
    try {
      const { text, guess } = readText(await entry.read(maxCodeBytes));
      files[path] = text;
      if (guess !== undefined) notes.push(`\`${path}\` is not UTF-8: it was read as ${guess}.`);
    } catch (error) {
      return unreadable(name, source, `\`${path}\` cannot be read: ${(error as Error).message}.`, kata);
    }
  }
  return { name, source, files, notes, ...(kata !== undefined && { kata }) };
}
