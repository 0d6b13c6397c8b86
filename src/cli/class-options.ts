import type { Exercises } from '../classroom/load-exercises.ts';
import { readRoster } from '../classroom/students/read-roster.ts';
import type { Roster } from '../classroom/students/roster.ts';
import type { AttemptPolicy } from '../classroom/students/student.ts';
import { CourseError } from '../domain/course-error.ts';
import type { CommandOptions } from './command-options.ts';

/** Reads `--roster` and `--attempt`, which `grade` and `merge` share. */
export async function readStudentOptions({
  roster,
  attempt: policy = 'latest',
}: CommandOptions): Promise<{ roster: Roster | undefined; policy: AttemptPolicy }> {
  if (policy !== 'latest' && policy !== 'best')
    throw new CourseError(
      `\`--attempt ${policy}\` is not valid`,
      'Use `--attempt latest` or `--attempt best`.',
    );
  return { roster: roster === undefined ? undefined : await readRoster(roster), policy };
}

export function warnAboutBroken({ broken = [] }: Exercises): void {
  for (const { kata, error } of broken)
    console.error(`\`${kata.slug}\` does not load, so its submissions are not graded: ${error.message}`);
}

/** With `--json`, standard output has only the rows. */
export function printRosterCheck(text: string, json = false): void {
  if (json) console.error(text);
  else console.log(`\n${text}`);
}
