import { folderLimits } from '../kata/folder.ts';
import { plural } from '../text.ts';

const mib = 1_048_576;

/** The limits on what a learner imports or hands in, and on an instructor's tables. The guide lists them in “Submissions and rosters”. */
export const inputLimits = {
  /** One source file: far more than any kata needs. */
  codeBytes: folderLimits.fileBytes,
  /** The source files of one kata: their number, and their size together. */
  codeFiles: folderLimits.files,
  totalCodeBytes: 4 * mib,
  /** A zip of one learner's folder, which may include `node_modules`. */
  zipBytes: 256 * mib,
  /** The list of such a zip's files, which is read whole. */
  zipDirectoryBytes: 16 * mib,
  /** The files and subfolders of such a zip or folder, and how deeply they are nested. */
  entries: 50_000,
  folderDepth: 16,
  /** What one student hands in to a class: its zips, their nesting, and all that is read from them. */
  zips: 100,
  zipDepth: 3,
  unpackedBytes: 128 * mib,
  /** Its folders that hold a solution, and the versions of one file that are graded. */
  solutions: 100,
  revisions: 20,
  /** A zip among the submissions that seems to hold more students, and is not from an LMS, is one student's. */
  studentsInNestedZip: 1_000,
  /** An export with a long history is a tenth of this. */
  exportBytes: 64 * mib,
  /** The katas in an export. */
  workspaces: 1_000,
  /** The report of a local run. */
  reportBytes: 16 * mib,
  reportTests: 2_000,
  /** A JSON file's values in total, the values in one array or object, and how deeply those are nested. */
  jsonValues: 1_000_000,
  jsonItems: 50_000,
  jsonDepth: 64,
  /** A roster, a list of teams or of adjustments. A gradebook of 10,000 students and 200 columns fits. */
  tableBytes: 16 * mib,
  tableLines: 100_000,
  tableCells: 3_000_000,
} as const;

/** Throws if `what`, the subject of the message, is larger than `limit`. */
export function checkSize(what: string, bytes: number, limit: number): void {
  if (bytes > limit) throw new Error(`${what} is larger than the limit of ${String(limit / mib)} MiB.`);
}

/** Throws if `what`, the subject of the message, has more than `limit` of `things`, a plural. */
export function checkCount(what: string, count: number, limit: number, things: string): void {
  if (count > limit) throw new Error(`${what} has more than the limit of ${plural(limit, things, things)}.`);
}
