import { CourseError } from '../domain/course-error.ts';

/** One thing that must hold, and all that speaks against it. */
export interface CheckResult {
  title: string;
  /** What one should know to understand the title. */
  about?: string | undefined;
  problems: string[];
  /** What would be better, and stops nothing. */
  reminders?: string[];
}

/** Collects checks; `tell` hears each as soon as it is decided. */
export function createRecorder(onResult: (check: CheckResult) => void) {
  const checks: CheckResult[] = [];
  const record = (title: string, problems: string[], about?: string): boolean => {
    const check = { title, about, problems };
    checks.push(check);
    onResult(check);
    return problems.length === 0;
  };
  /** Says what would be better, if anything. */
  const remind = (title: string, reminders: string[]): void => {
    if (reminders.length === 0) return;
    const check = { title, problems: [], reminders };
    checks.push(check);
    onResult(check);
  };
  /** The value, or `undefined` if a `CourseError` stood in the way, which is then the problem. */
  const attempt = async <T>(title: string, work: () => Promise<T>): Promise<T | undefined> => {
    try {
      const value = await work();
      record(title, []);
      return value;
    } catch (error) {
      if (!(error instanceof CourseError)) throw error;
      record(title, [error.message]);
      return undefined;
    }
  };
  return { checks, record, remind, attempt };
}

export type CheckRecorder = ReturnType<typeof createRecorder>;
