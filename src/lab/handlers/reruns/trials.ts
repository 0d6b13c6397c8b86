/** Plays variants of a failed run, within one budget, and compares their outcomes with the failure. */
import type { Rerun } from '../../model/reruns.ts';
import type { Code } from '../handler-run.ts';
import { prepareRun, type FaultChooser, type PreparedRun, type RunRecipe } from '../prepare-run.ts';

/** The slices of work for all runs of one explanation. */
const maxSlices = 150;

const controlSeedOffsets = [1, 2];

/** It yields after each slice of work. */
export type Running<Result> = AsyncGenerator<number, Result>;

export interface Variant extends Partial<Pick<Code, 'workload' | 'variation'>> {
  chooseFault?: FaultChooser;
}

export interface Trial extends PreparedRun {
  /** Undefined if something else went wrong, or the run did not finish. */
  outcome: Rerun['outcome'] | undefined;
}

export class Trials {
  readonly code: Code;
  readonly invariant: string;
  #slices = 0;

  constructor(code: Code, invariant: string) {
    this.code = code;
    this.invariant = invariant;
  }

  async *play(recipe: RunRecipe, { chooseFault, ...changes }: Variant = {}): Running<Trial> {
    const prepared = prepareRun(recipe, { ...this.code, ...changes }, chooseFault);
    const { run } = prepared;
    const isBroken = (): boolean => run.breaches.has(this.invariant);
    for await (const _ of run.play()) {
      if (isBroken() || this.#slices >= maxSlices) break;
      this.#slices += 1;
      yield this.#slices / maxSlices;
    }
    if (isBroken()) return { ...prepared, outcome: 'fails' };
    return { ...prepared, outcome: run.hasPassed ? 'passes' : undefined };
  }

  /**
   * Any change shifts the timing of random traffic, which can hide a rare failure by chance. So a variant that passes
   * counts only if the unchanged scenario fails with other seeds too.
   */
  async *failsReliably(recipe: RunRecipe): Running<boolean> {
    if (recipe.history) return true;
    for (const offset of controlSeedOffsets) {
      const seed = (recipe.exact?.seed ?? 1) + offset;
      const { outcome } = yield* this.play({ ...recipe, exact: { ...recipe.exact, seed } });
      if (outcome !== 'fails') return false;
    }
    return true;
  }
}
