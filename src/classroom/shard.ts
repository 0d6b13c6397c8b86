import { createHash } from 'node:crypto';
import { CourseError } from '../domain/course-error.ts';

/** One part of a class that several computers grade together: `index` counts from 1 to `count`. */
export interface Shard {
  index: number;
  count: number;
}

/** Reads `2/8`. Throws a `CourseError` if it is something else. */
export function parseShard(text: string): Shard {
  const [, index, count] = (/^(\d{1,6})\/(\d{1,6})$/.exec(text) ?? []).map(Number);
  if (index !== undefined && count !== undefined && index >= 1 && index <= count) return { index, count };
  throw new CourseError(
    `\`--shard ${text}\` is no part of a class`,
    'Say which of how many: `--shard 1/8` to `--shard 8/8`.',
  );
}

/** Whether this part has the submission at `source`: that hangs on nothing else, so that a late one moves no other. */
export const isInShard = ({ index, count }: Shard, source: string): boolean =>
  createHash('sha256').update(source).digest().readUInt32BE() % count === index - 1;

/** The name of the file that says: this part is done. */
export const doneMarkerName = ({ index, count }: Shard): string =>
  `${String(index)}-of-${String(count)}.done`;

/** Which parts are not done, as `3/8`, by the names of all files in `results/`; of several divisions the complete one counts. */
export function missingShards(names: readonly string[]): string[] {
  const done = new Set(names);
  const counts = new Set(names.flatMap((name) => /^\d+-of-(\d+)\.done$/.exec(name)?.[1] ?? []).map(Number));
  const missing = [...counts].map((count) =>
    Array.from({ length: count }, (_, index) => ({ index: index + 1, count })).filter(
      (shard) => !done.has(doneMarkerName(shard)),
    ),
  );
  const [fewest = []] = missing.sort((one, other) => one.length - other.length);
  return fewest.map(({ index, count }) => `${String(index)}/${String(count)}`);
}
