import { useEffect, useMemo, useState } from 'preact/hooks';
import type { Failure } from '../../domain/report.ts';
import type { SceneResult } from '../../grading/core/scene.ts';
import { createAsker } from './asker.ts';
import type { Source } from './source.ts';

/** The current result of a scene. */
export interface Scene<Trace> {
  /**
   * The trace for the current input. With an asynchronous source, the previous trace while `busy` or after a
   * `failure`.
   */
  trace: Trace | undefined;
  failure: Failure | undefined;
  busy: boolean;
}

/**
 * Plays the scene whenever `input` (plain JSON) or `source` changes. `first` is the initial trace for an
 * asynchronous source, which lets the figure be rendered at build time.
 */
export function useScene<Input, Trace>(
  source: Source<Input, Trace>,
  input: Input,
  first?: Trace,
): Scene<Trace> {
  const key = JSON.stringify(input);
  const atOnce = useMemo(() => ('now' in source ? source.now(input) : undefined), [source, key]);
  const [scene, setScene] = useState<Scene<Trace>>({ trace: first, failure: undefined, busy: false });
  const asker = useMemo(
    () =>
      'ask' in source
        ? createAsker<Input, Trace>(source.ask, (answer, isLast) => {
            setScene((before) => after(before, answer, !isLast));
          })
        : undefined,
    [source],
  );
  useEffect(() => () => asker?.stop(), [asker]);
  useEffect(() => {
    if (!asker) return;
    setScene((before) => ({ ...before, busy: true }));
    asker.ask(input);
  }, [asker, key]);
  return atOnce ? after({ trace: undefined, failure: undefined, busy: false }, atOnce, false) : scene;
}

const after = <Trace>({ trace }: Scene<Trace>, answer: SceneResult<Trace>, busy: boolean): Scene<Trace> =>
  'trace' in answer
    ? { trace: answer.trace, failure: undefined, busy }
    : { trace, failure: answer.failure, busy };
