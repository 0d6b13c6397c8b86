import { isAbsolute, relative } from 'node:path';
import { CourseError } from '../domain/course-error.ts';
import { courseRoot } from './root.ts';

/** A path as an author reads it: from the project's folder where it lies inside, otherwise whole. */
export function shown(path: string): string {
  const inside = relative(courseRoot, path);
  return (inside.startsWith('..') || isAbsolute(inside) ? path : inside).replaceAll('\\', '/');
}

/** All mistakes of one place in one error, so that they can be mended in one go. */
export function courseError(place: string, problems: readonly string[], hint: string): CourseError {
  const count = problems.length === 1 ? 'a problem' : `${String(problems.length)} problems`;
  return new CourseError(`${place} has ${count}:\n${problems.map((text) => `  - ${text}`).join('\n')}`, hint);
}

/** What `make` resolves to; `undefined` if a mistake of the author’s stands in the way, which then goes to `problems`. */
export async function heed<T>(problems: string[], make: () => Promise<T>): Promise<T | undefined> {
  try {
    return await make();
  } catch (error) {
    if (!(error instanceof CourseError)) throw error;
    problems.push(error.message.replaceAll('\n', '\n  '));
    return undefined;
  }
}
