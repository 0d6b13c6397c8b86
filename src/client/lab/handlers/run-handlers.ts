import { useEffect, useState } from 'preact/hooks';
import { fetchFile } from '../../../browser/loading/fetch-file.ts';
import { loadWithRetry } from '../../../browser/loading/load-with-retry.ts';
import { createLimiter } from '../../../domain/limiter.ts';
import { once } from '../../../domain/once.ts';
import { siteUrl } from '../../../domain/site/url.ts';
import type { HandlerFailure, HandlerRunOptions } from '../../../grading/core/handler-run.ts';
import type { Measurement, RunConfig } from '../../../lab/engine/measure.ts';
import type { RunState } from '../runner/use-run.ts';

/** The grading engine is fetched too, so that a failed download is not blamed on the learner's code. */
export const loadSandbox = once(async () => {
  const [{ runHandlersInSandbox, replayInSandbox }, { workerRuntime }, engine] = await Promise.all([
    import('../../../grading/core/handler-run.ts'),
    import('../../../grading/runtimes/site.ts'),
    fetchFile(siteUrl('/lab/handlers.js')).then((file) => file.text()),
    fetchFile(siteUrl('/engine/worker.js')),
  ]);
  return { runHandlersInSandbox, replayInSandbox, workerRuntime, engine };
});

export const loadRunner = once(async () => {
  const { runHandlersInSandbox, workerRuntime, engine } = await loadSandbox();
  const limit = createLimiter(navigator.hardwareConcurrency);
  return (run: RunConfig, options?: HandlerRunOptions) =>
    limit(() => runHandlersInSandbox(engine, run, workerRuntime(), options));
});

const pauseMs = 300;
const progressSteps = 10;

/** Runs a design with handlers once it has stopped changing. A change cancels the run before it. */
export function useHandlerRun(
  run: RunConfig,
  isPaused: boolean,
): RunState<undefined> & { progress?: number | undefined; failureLine?: number | undefined } {
  const key = JSON.stringify(run);
  const [last, setLast] = useState<{ key?: string; measured?: Measurement } & Partial<HandlerFailure>>({});
  const [progress, setProgress] = useState<number>();
  useEffect(() => {
    if (isPaused || key === last.key) return undefined;
    const controller = new AbortController();
    const { signal } = controller;
    const onError = (failure: string) => setLast({ failure });
    const onProgress = (share: number): void => {
      // Each new value renders the whole editor again.
      if (!signal.aborted) setProgress(Math.round(share * progressSteps) / progressSteps);
    };
    const start = async (): Promise<void> => {
      const end = await (
        await loadWithRetry('The simulation', loadRunner, onError, signal)
      )?.(run, { signal, onProgress });
      if (end && !signal.aborted) setLast('failure' in end ? { key, ...end } : { key, measured: end });
    };
    const timer = setTimeout(() => void start(), pauseMs);
    return () => {
      clearTimeout(timer);
      controller.abort();
      setProgress(undefined);
    };
  }, [key, isPaused]);
  const isStale = last.key !== undefined && key !== last.key;
  // A run takes seconds, and the result of other code would contradict the learner for that long.
  return isStale
    ? { measured: undefined, busy: !isPaused, failure: undefined, progress }
    : {
        measured: last.measured,
        busy: false,
        failure: last.failure,
        failureLine: last.line,
        progress: last.key === undefined ? progress : undefined,
      };
}
