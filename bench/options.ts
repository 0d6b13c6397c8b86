/** The options of the command line. Each benchmark also gets `--count`, as its first argument. */
export interface BenchOptions {
  /** Another checkout or commit to compare with. */
  against?: string;
  /** Does the least work that shows that the benchmark runs. Its figures then mean nothing. */
  isSmallest: boolean;
}

/** The cases to measure. */
export function casesOf<Case>(all: readonly Case[], { isSmallest }: BenchOptions): readonly Case[] {
  return isSmallest ? all.slice(0, 1) : all;
}
