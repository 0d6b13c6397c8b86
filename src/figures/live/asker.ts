import type { SceneResult } from '../../grading/core/scene.ts';

/** Runs one request at a time. Of the inputs that arrive in the meantime, only the latest is sent. */
export interface Asker<Input> {
  ask(input: Input): void;
  /** Aborts the current request. No further response is delivered. */
  stop(): void;
}

/** Responses reach `onResponse` in request order. `isLast` is false if another input is waiting. */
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
