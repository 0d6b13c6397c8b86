import { effect, signal, type ReadonlySignal, type Signal } from '@preact/signals';
import type { WebContainer } from '@webcontainer/api';
import type { Kata } from '../../../domain/kata/kata.ts';
import { prepareRuntimes, type RuntimeStatus } from '../../../grading/runtimes/choose.ts';
import { grade } from '../../../grading/core/grade.ts';
import type { Runtime } from '../../../grading/core/runtime.ts';
import type { ServerRuntime } from '../../../grading/core/serve-protocol.ts';
import { confirmingFailures } from '../../../grading/runtimes/confirm.ts';
import { debuggingFirst } from '../../../grading/runtimes/debug-first.ts';
import { workerRuntime } from '../../../grading/runtimes/site.ts';
import { mayBoot, type RuntimePreference } from '../../../grading/runtimes/webcontainer/permission.ts';
import { jsonItem } from '../../../browser/storage/stored-item.ts';
import { oneOf, persistedSignal } from '../../ui/persisted-signal.ts';

export const runtimePreferences: readonly RuntimePreference[] = ['auto', 'worker', 'webcontainer'];

export interface Runtimes {
  /** Whether the kata supports WebContainers and the site is allowed to boot one. */
  hasContainer: boolean;
  preference: Signal<RuntimePreference>;
  status: ReadonlySignal<RuntimeStatus>;
  /** Signals that the learner has started to work. The WebContainer's host is not contacted before that. */
  begin(): void;
  choose(): Runtime;
  /** Grades in the chosen runtime. Under `auto`, the Worker confirms a WebContainer's failures. */
  grade: typeof grade;
  /** Whether the untimed run for a `debugger` statement is in progress. */
  isDebugging: ReadonlySignal<boolean>;
  /** Why the verdict did not come from a WebContainer. Shown only once per visit. */
  note: ReadonlySignal<string | undefined>;
  /** The runtime for the learner's server, if it is available now. */
  place(name: 'worker' | 'webcontainer'): ServerRuntime | undefined;
  /** Boots a WebContainer for the terminal, whichever runtime is preferred for grading. */
  startContainer(): void;
  /** The WebContainer, if it is ready, for the terminal's shell. */
  openForShell(): WebContainer | undefined;
}

const disagreementNote =
  'The WebContainer and the Web Worker disagreed about this code, so this is the Web Worker’s verdict. From now on, the Web Worker runs your code; you can change that under “Runtime”.';

/**
 * Prepares the preferred runtime in the background, if the kata supports it: when the learner starts to work, and
 * again when the preference changes.
 */
export function openRuntimes({ runtimes }: Pick<Kata, 'runtimes'>): Runtimes {
  const preference = persistedSignal<RuntimePreference>(
    jsonItem('runtime'),
    'auto',
    oneOf(...runtimePreferences),
  );
  const status = signal<RuntimeStatus>({ webcontainer: 'off' });
  const hasContainer = runtimes.includes('webcontainer') && mayBoot();
  const isStarted = signal(false);
  const begin = () => {
    isStarted.value = true;
  };
  let prepared = prepareRuntimes('worker');
  effect(() => {
    prepared = prepareRuntimes(hasContainer ? preference.value : 'worker');
    if (isStarted.value) prepared.begin();
    return prepared.status((next) => (status.value = next));
  });
  const note = signal<string | undefined>();
  let isNoteShown = false;
  const gradeAndConfirm = confirmingFailures(workerRuntime(), () => {
    // The preference is stored, so later pages do not boot a container either.
    preference.value = 'worker';
    note.value = disagreementNote;
  });
  const gradeTimed: typeof grade = (request, runtime, ...rest) => {
    const mustConfirm = runtime.name === 'webcontainer' && preference.value === 'auto';
    return (mustConfirm ? gradeAndConfirm : grade)(request, runtime, ...rest);
  };
  const isDebugging = signal(false);
  return {
    note,
    grade: debuggingFirst(gradeTimed, workerRuntime(), (value) => (isDebugging.value = value)),
    isDebugging,
    hasContainer,
    preference,
    status,
    begin,
    startContainer: () => prepared.startContainer(),
    openForShell: () => prepared.openForShell(),
    choose() {
      begin();
      const choice = prepared.choose();
      note.value = isNoteShown ? undefined : choice.note;
      isNoteShown ||= choice.note !== undefined;
      return choice.runtime;
    },
    place(name) {
      begin();
      return prepared.place(name);
    },
  };
}
