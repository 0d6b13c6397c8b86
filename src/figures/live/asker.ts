import type { SceneResult } from '../../grading/core/scene.ts';

/** Asks one question at a time: of those that come in the meantime only the last is asked. */
export interface Asker<Input> {
  ask(input: Input): void;
  /** Ends what is under way; nothing is answered any more. */
  stop(): void;
}

/** Answers come to `onAnswer`, each for an input that was asked later than the one before. */
export function createAsker<Input, Trace>(
  ask: (input: Input, signal: AbortSignal) => Promise<SceneResult<Trace>>,
  onAnswer: (answer: SceneResult<Trace>, isLast: boolean) => void,
): Asker<Input> {
  const end = new AbortController();
  let waiting: { input: Input } | undefined;
  let busy = false;
  const run = async (input: Input): Promise<void> => {
    busy = true;
    const answer = await ask(input, end.signal);
    busy = false;
    if (end.signal.aborted) return;
    const next = waiting;
    waiting = undefined;
    onAnswer(answer, next === undefined);
    if (next) await run(next.input);
  };
  return {
    ask(input) {
      if (busy) waiting = { input };
      else void run(input);
    },
    stop: () => end.abort(),
  };
}
