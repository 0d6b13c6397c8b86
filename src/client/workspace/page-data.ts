import { isTestFile, type Files } from '../../domain/files.ts';
import type { PreparedRequest } from '../../domain/http.ts';
import type { Kata } from '../../domain/kata.ts';

/** What the kata's page hands to the tool, as JSON in a script element. */
export interface PageData {
  kata: Kata;
  starter: Files;
  samples: Files;
  /** Where the sealed hidden suites are, and their key in base64. */
  suite: { url: string; key: string };
  /** Where the scene of its live figure is, if it has one. */
  scene?: string;
  /** If it is a server: CommonJS that exports `serve`, and requests to begin with. */
  server?: { code: string; requests: PreparedRequest[] };
  /** The solution's files are at `url`; `built` says what the learner has once all stages pass. */
  solution: { url: string; built?: string | undefined };
  /** Where the files are that make it a project of its own. */
  project: string;
  next: NextSteps;
}

/** What to go on with after a kata. */
export interface NextSteps {
  lesson?: { href: string; title: string } | undefined;
  /** The other katas, in the order in which they are to be thought of; `stages` are the ids of theirs. */
  katas: { slug: string; href: string; title: string; stages: string[] }[];
}

/** The id of that script element. */
export const pageDataId = 'kata-data';

/** What the page prints of the files that the kata gives, until the tool takes its place. */
export const printedIds = { tool: 'printed-tool' } as const;

/** The id of the `<template>` with what is said of the solution, if anything is. */
export const solutionNotesId = 'solution-notes';

/** Reads it. Throws if the page was made without it. */
export function readPageData(): PageData {
  const element = document.getElementById(pageDataId);
  if (!element?.textContent) throw new Error(`The page holds no \`#${pageDataId}\`.`);
  return JSON.parse(element.textContent) as PageData;
}

/** All that a learner begins with. */
export const givenFiles = ({ starter, samples }: PageData): Files => ({ ...starter, ...samples });

/** The order of the tabs: the entry, the other code, the tests. */
export function tabOrder(paths: readonly string[], entry: string): string[] {
  const rank = (path: string): number => (path === entry ? 0 : isTestFile(path) ? 2 : 1);
  return [...paths].sort((one, other) => rank(one) - rank(other) || one.localeCompare(other));
}
