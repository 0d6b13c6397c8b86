/** The jobs that examine a run after its verdict, by repeating it. `followUpInSandbox` calls them by name. */
import { measureDemand } from './demand.ts';
import type { Code } from './handler-run.ts';
import { findHistories } from './items/find-histories.ts';
import type { RunRecipe } from './prepare-run.ts';
import { recordAttempt } from './stepping/record-attempt.ts';
import { explain, playInTurn } from './reruns/explain.ts';

/** It yields at most `maxSlices` times. Its input and its result are plain JSON. */
type FollowUp = (recipe: RunRecipe, code: Code, input: never) => AsyncGenerator<number, object>;

export const followUps = {
  explain,
  findHistories,
  measureDemand,
  playInTurn,
  recordAttempt,
} satisfies Record<string, FollowUp>;

type FollowUps = typeof followUps;
export type FollowUpName = keyof FollowUps;

export interface FollowUpJob<Name extends FollowUpName> {
  name: Name;
  recipe: RunRecipe;
  input: Parameters<FollowUps[Name]>[2];
}

export type FollowUpResult<Name extends FollowUpName> =
  ReturnType<FollowUps[Name]> extends AsyncGenerator<number, infer Result extends object> ? Result : never;
