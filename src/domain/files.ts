/** A learner's files: a map from workspace path (`lru-cache.ts`) to text. */
export type Files = Readonly<Record<string, string>>;

/** Test files may import `vitest` and are not graded. */
export const isTestFile = (path: string): boolean => /\.test\.tsx?$/.test(path);

export const withoutTestFiles = (files: Files): Files =>
  Object.fromEntries(Object.entries(files).filter(([path]) => !isTestFile(path)));
