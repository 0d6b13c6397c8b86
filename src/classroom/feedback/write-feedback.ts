import { mkdir, readdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Zip, ZipDeflate } from 'fflate';
import { plural } from '../../domain/text.ts';
import type { Assignment } from '../assignments.ts';
import type { LoadedExercise } from '../exercise.ts';
import type { LedgerEntry } from '../results/ledger-entry.ts';
import { canvasFeedbackName } from '../lms/canvas.ts';
import { moodleFeedbackName } from '../lms/moodle.ts';
import type { Standing } from '../reports/standing.ts';
import { formatPaths } from '../submissions/submission.ts';
import { toFeedback, type Feedback } from './feedback.ts';
import { feedbackPage } from './feedback-page.ts';
import { feedbackText } from './feedback-text.ts';

interface FeedbackWriter {
  /** One student's entries of an assignment must be added one after another. */
  add(entry: LedgerEntry, standing: Standing, assignment: Assignment, loaded?: LoadedExercise): Promise<void>;
  /** Writes the zips, and returns a sentence about each of the current assignment's. */
  finish(): Promise<string[]>;
}

/** `shared` is without the student's own adjustments, for a file that their whole team receives. */
interface Part {
  entry: LedgerEntry;
  own: Feedback;
  shared: Feedback;
}

const uploads = {
  canvas: 'Canvas’s bulk upload',
  moodle: 'Moodle’s bulk upload, by participant number',
  'moodle-team':
    'Moodle’s bulk upload, by group ID. Use it for teams, and the zip by participant number only if Moodle’s preview does not list the right students',
};

/**
 * Writes a page per student and assignment into `feedback/` in the folder `out`, and a zip for each LMS's bulk upload.
 * The zip is for the current assignment. If the folder has several katas, each also gets its own.
 */
export async function openFeedback(
  out: string,
  css: string,
  assignments: readonly Assignment[],
): Promise<FeedbackWriter> {
  await removeOldPages(join(out, 'feedback'));
  const hasSeveral = assignments.flatMap(({ exercises }) => exercises).length > 1;
  const zips = new Map<string, ReturnType<typeof createZip>>();
  const addToZips = (ending: string, parts: readonly Part[], { settings: { roster } }: Assignment): void => {
    const add = (lms: keyof typeof uploads, file: string, text: string): void => {
      const name = `${lms}-feedback${ending}.zip`;
      zips
        .set(name, zips.get(name) ?? createZip())
        .get(name)
        ?.add(file, text);
    };
    const { entry } = parts[0] as Part;
    const { submission, student, attempt, team, rosterRow } = entry;
    const own = parts.map((part) => part.own);
    const shared = parts.map((part) => part.shared);
    const canvas = canvasFeedbackName(entry);
    if (canvas !== undefined) add('canvas', canvas, feedbackText(team ?? submission, team ? shared : own));
    const isMoodle = student?.lms === 'moodle';
    // A folder that the worksheet does not know can have a team's ID, which is some other student's number.
    const listed =
      roster?.format === 'moodle' ? roster.students.find(({ row }) => row === rosterRow) : undefined;
    const id = roster?.format === 'moodle' || !isMoodle || team ? listed?.id : student.id;
    if (id !== undefined)
      add('moodle', moodleFeedbackName(submission, id), feedbackPage(submission, own, css));
    const [, groupId] = /_(\d+)$/.exec(attempt?.lmsPrefix ?? '') ?? [];
    if (isMoodle && team && groupId)
      add('moodle-team', moodleFeedbackName(team, groupId), feedbackPage(team, shared, css));
  };
  let current: { path: string; name: string; assignment: Assignment; parts: Part[] } | undefined;
  const flush = async (): Promise<void> => {
    if (!current) return;
    const { path, name, assignment, parts } = current;
    await writeFile(
      join(out, path),
      feedbackPage(
        name,
        parts.map(({ own }) => own),
        css,
      ),
    );
    if (assignment.isCurrent) addToZips('', parts, assignment);
  };
  return {
    async add(entry, { feedback: path }, assignment, loaded) {
      // This is a verdict on a kata that no longer loads.
      if (entry.report && !loaded) return;
      if (current?.path !== path) {
        await flush();
        current = { path, name: entry.submission, assignment, parts: [] };
      }
      const isHidden = entry.report && !assignment.settings.revealPrivate;
      const publicTests = isHidden ? await loaded?.listPublicTests?.() : undefined;
      const own = toFeedback(entry, loaded?.kata, publicTests);
      const shared = toFeedback({ ...entry, adjusted: undefined }, loaded?.kata, publicTests);
      current.parts.push({ entry, own, shared });
      if (hasSeveral && loaded && !assignment.isUnknown)
        addToZips(`-${loaded.kata.slug.replaceAll('/', '-')}`, [{ entry, own, shared }], assignment);
    },
    async finish() {
      await flush();
      for (const name of await readdir(out))
        if (/^(?:canvas|moodle|moodle-team)-feedback(?:-[\w-]+)?\.zip$/.test(name)) await rm(join(out, name));
      for (const [name, zip] of zips) await writeFile(join(out, name), zip.end());
      const { katas = [] } = assignments.find(({ isCurrent }) => isCurrent)?.settings ?? {};
      return Object.entries(uploads).flatMap(([lms, use]) => {
        const size = zips.get(`${lms}-feedback.zip`)?.names.size ?? 0;
        return size === 0
          ? []
          : [
              `\`${lms}-feedback.zip\` has ${plural(size, 'feedback file')} on ${formatPaths(katas)}, for ${use}.`,
            ];
      });
    },
  };
}

/** A page's name changes with the roster, and an outdated page must not be sent to a student. */
async function removeOldPages(dir: string): Promise<void> {
  await mkdir(dir, { recursive: true });
  for (const name of await readdir(dir)) if (/(?:^|-)[\da-f]{8}\.html$/.test(name)) await rm(join(dir, name));
}

/** Compresses each file as it is added, so that a large class fits into memory. */
function createZip() {
  const chunks: Uint8Array[] = [];
  const names = new Set<string>();
  const zip = new Zip((error, chunk) => {
    if (error) throw error;
    chunks.push(chunk);
  });
  return {
    names,
    add(name: string, text: string): void {
      if (names.has(name)) return;
      names.add(name);
      const file = new ZipDeflate(name);
      zip.add(file);
      file.push(Buffer.from(text), true);
    },
    end(): Uint8Array[] {
      zip.end();
      return chunks;
    },
  };
}
