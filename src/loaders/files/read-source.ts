import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { CourseError } from '../../domain/course-error.ts';
import { readText } from './decode-text.ts';
import { shown } from '../problems.ts';
import { courseRoot } from '../root.ts';

/** The text of a file that an author edits, to say in which line a mistake is; empty if there is no such file. */
export const authorText = async (file: string): Promise<string> =>
  (await readAuthorFile(join(courseRoot, file))) ?? '';

/**
 * The text of the file at `path`, as every file of a course is read: in UTF-8 or UTF-16, without a byte-order mark, each
 * line ended by `\n`. `undefined` if there is no such file; a `CourseError` if it is saved in another way.
 */
export async function readAuthorFile(path: string): Promise<string | undefined> {
  const bytes = await readFile(path).catch(ifMissing);
  return bytes && decode(bytes, path);
}

/** Turns the failure to find a file or folder into `undefined`; any other failure stays one. */
export function ifMissing(error: NodeJS.ErrnoException): undefined {
  if (error.code === 'ENOENT' || error.code === 'ENOTDIR') return undefined;
  throw error;
}

function decode(bytes: Uint8Array, path: string): string {
  const { text, guess } = readText(bytes);
  if (text.includes('\0')) {
    throw new CourseError(`\`${shown(path)}\` is no text`, 'Remove it, or save it as plain text, in UTF-8.');
  }
  const start = guess === undefined ? text.indexOf('\uFFFD') : firstForeign(bytes);
  if (start < 0 || (guess === undefined && /\.tsx?$/.test(path))) return text.replace(/\r\n?/g, '\n');
  const { line, word } = wordAt(text, start);
  const place = `\`${shown(path)}:${String(line)}\`: \`${word}\``;
  throw guess === undefined
    ? new CourseError(`${place} has lost a letter`, 'Type the word again, and save the file as UTF-8.')
    : new CourseError(`${place} is not saved as UTF-8`, 'Save it as UTF-8: editors call this its encoding.');
}

/** Where the first byte is that is not UTF-8: in a text that was guessed, each byte is one character. */
function firstForeign(bytes: Uint8Array): number {
  const lossy = new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes);
  return Buffer.byteLength(lossy.slice(0, lossy.indexOf('\uFFFD')));
}

function wordAt(text: string, start: number): { line: number; word: string } {
  const before = text.slice(0, start);
  const [head = ''] = /\S*$/.exec(before) ?? [];
  const [tail = ''] = /^\S*/.exec(text.slice(start)) ?? [];
  return { line: before.split(/\r\n?|\n/).length, word: head + tail };
}
