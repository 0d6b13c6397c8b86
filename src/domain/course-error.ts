/**
 * A mistake in the course itself (a kata, a lesson), said to its author: `message` names the path and the
 * offender in backticks, `hint` says what to do or run next. Learners never see one.
 */
export class CourseError extends Error {
  override readonly name = 'CourseError';
  readonly hint: string;

  constructor(message: string, hint: string) {
    super(`${message}\n  ${hint}`);
    this.hint = hint;
  }
}

/** Makes every check, and throws what they throw: one `CourseError` for all mistakes, so that they are mended in one go. */
export function checkAll(checks: readonly (() => void)[]): void {
  throwAll(
    checks.flatMap((check) => {
      try {
        check();
        return [];
      } catch (error) {
        return [error];
      }
    }),
  );
}

/** What all promises resolve to. Throws like `checkAll`. */
export async function allRead<T>(promises: readonly Promise<T>[]): Promise<T[]> {
  const results = await Promise.allSettled(promises);
  throwAll(results.flatMap((result) => (result.status === 'rejected' ? [result.reason as unknown] : [])));
  return results.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
}

function throwAll(errors: readonly unknown[]): void {
  const [first] = errors;
  if (first === undefined) return;
  const courseErrors = errors.filter((error) => error instanceof CourseError);
  const unexpected = errors.find((error) => !(error instanceof CourseError));
  if (unexpected !== undefined || errors.length === 1) throw unexpected ?? first;
  throw new CourseError(courseErrors.map(({ message }) => message).join('\n'), 'Mend all that is listed.');
}
