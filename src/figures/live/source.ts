import type { SceneResult } from '../../grading/core/scene.ts';

/**
 * Where a figure gets its traces from: a scene in the page itself, which answers at once, or one that runs
 * beside a learner's code and answers later, or with what stopped it.
 */
export type Source<Input, Trace> =
  | { now: (input: Input) => SceneResult<Trace> }
  | { ask: (input: Input, signal: AbortSignal) => Promise<SceneResult<Trace>> };

/** The scene of a kata with its solution, in the page. */
export const here = <Input, Trace>(play: (input: Input) => Trace): Source<Input, Trace> => ({
  now: (input) => {
    try {
      return { trace: play(input) };
    } catch (error) {
      return { failure: { kind: 'error', message: messageOf(error) } };
    }
  },
});

/** The same for a scene whose `play` is asynchronous. */
export const hereLater = <Input, Trace>(play: (input: Input) => Promise<Trace>): Source<Input, Trace> => ({
  ask: (input) =>
    play(input).then(
      (trace) => ({ trace }),
      (error: unknown) => ({ failure: { kind: 'error', message: messageOf(error) } }),
    ),
});

const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));
