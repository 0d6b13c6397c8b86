import type { Files } from '../../domain/files.ts';

/** Somebody's work on one kata as it was found, or why it cannot be graded. */
export interface Submission {
  /** Who handed it in: the name that they gave, or that of their folder or file. */
  name: string;
  /** Where it was found, from the working folder: with the kata, it tells one submission from another. */
  source: string;
  kata?: string;
  /** The version of the kata that it was written for, where its file says so. */
  version?: number;
  files: Files;
  /** What an instructor should know beside the verdict. */
  notes: string[];
  /** Why there is nothing to grade. */
  problem?: string;
}

/** A row with its reason: something that was found and cannot be graded. */
export const unreadable = (name: string, source: string, problem: string, kata?: string): Submission => ({
  name,
  source,
  files: {},
  notes: [],
  problem,
  ...(kata !== undefined && { kata }),
});
