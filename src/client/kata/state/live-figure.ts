import { computed, effect, signal, type ReadonlySignal, type Signal } from '@preact/signals';
import { once } from '../../../domain/once.ts';
import type { Files } from '../../../domain/files.ts';
import type { Failure } from '../../../domain/report.ts';
import { fetchFile } from '../../../browser/loading/fetch-file.ts';
import type { Source } from '../../../figures/live/source.ts';
import type { Runtime } from '../../../grading/core/runtime.ts';
import { playScene } from '../../../grading/core/scene.ts';
import { jsonItem } from '../../../browser/storage/stored-item.ts';
import { isBoolean, persistedSignal } from '../../ui/persisted-signal.ts';
import type { PageData } from '../page-data.ts';
import type { AutosaveSession } from '../../../browser/autosave/session.ts';
import { gradedFiles } from '../../../grading/verdict/submission.ts';

/** The figure updates after this long a pause in typing. */
const debounceMs = 700;

/** The kata's live figure, driven by the learner's current code. */
export interface LiveFigure {
  source: ReadonlySignal<Source<unknown, unknown>>;
  /** The error from the latest run of the code. */
  failure: ReadonlySignal<Failure | undefined>;
  /** Whether the code's trace differs from the starter's. It is kept up to date only until the figure has played. */
  differsFromStarter: ReadonlySignal<boolean>;
  /** Whether the figure has ever started by itself. */
  hasPlayed: Signal<boolean>;
  /** Fetches the scene that runs the code, once. A failure is not cached. */
  loadScene(): Promise<string>;
}

/** `url` is the scene's URL. */
export function createLiveFigure(
  url: string,
  { kata, starter }: PageData,
  session: ReadonlySignal<AutosaveSession>,
  loadRuntime: () => Runtime | Promise<Runtime>,
): LiveFigure {
  const loadScene = once(async () => (await fetchFile(url)).text());
  // Prefetch while the network is up and the host still has this version of the scene.
  loadScene().catch(() => undefined);
  const files = debounced(computed(() => gradedFiles('submit', session.value.files)));
  const failure = signal<Failure | undefined>();
  const differsFromStarter = signal(false);
  const hasPlayed = persistedSignal(jsonItem('played', kata.slug), false, isBoolean);
  const source = computed((): Source<unknown, unknown> => {
    const played = files.value;
    let needsComparing = !hasPlayed.peek();
    return {
      async ask(input, signal) {
        const play = (version: Files) =>
          Promise.all([loadScene(), loadRuntime()]).then(
            ([code, runtime]) => playScene(code, version, input, runtime, signal),
            (error: Error) => ({ failure: { kind: 'error' as const, message: error.message } }),
          );
        const answer = await play(played);
        if (needsComparing) {
          const differs = 'trace' in answer && JSON.stringify(answer) !== JSON.stringify(await play(starter));
          if (!signal.aborted) {
            differsFromStarter.value = differs;
            needsComparing = false;
          }
        }
        if (!signal.aborted) failure.value = 'failure' in answer ? answer.failure : undefined;
        return answer;
      },
    };
  });
  return { source, failure, differsFromStarter, hasPlayed, loadScene };
}

/** The files as of the last pause in typing. */
function debounced(files: ReadonlySignal<Files>): ReadonlySignal<Files> {
  let current = JSON.stringify(files.value);
  const settled = signal(files.value);
  let timer: ReturnType<typeof setTimeout> | undefined;
  effect(() => {
    const next = files.value;
    clearTimeout(timer);
    timer = setTimeout(() => {
      const text = JSON.stringify(next);
      if (text === current) return;
      current = text;
      settled.value = next;
    }, debounceMs);
  });
  return settled;
}
