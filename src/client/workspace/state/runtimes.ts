import { effect, signal, type ReadonlySignal, type Signal } from '@preact/signals';
import type { Kata } from '../../../domain/kata.ts';
import { prepareRuntimes, type RuntimeChoice, type RuntimeStatus } from '../../../grading/runtimes/choose.ts';
import type { ServerPlace } from '../../../grading/core/serve-protocol.ts';
import { mayBoot } from '../../../grading/runtimes/webcontainer/permission.ts';
import { jsonItem } from '../../storage/stored-item.ts';
import { oneOf, persistedSignal } from '../layout/persisted-signal.ts';

/** What the learner may wish for. */
export const runtimePreferences = ['auto', 'worker', 'webcontainer'] as const;
export type RuntimePreference = (typeof runtimePreferences)[number];

export interface Runtimes {
  /** Whether there can be a WebContainer: the kata wants one, and their host may be asked for it. */
  hasContainer: boolean;
  preference: Signal<RuntimePreference>;
  status: ReadonlySignal<RuntimeStatus>;
  /** Somebody has begun to work; before that, their WebContainer's host is not called. */
  begin(): void;
  choose(): RuntimeChoice;
  /** Where a learner's server can live now. */
  place(name: 'worker' | 'webcontainer'): ServerPlace | undefined;
}

/**
 * Prepares the runtime that the learner prefers, as far as the kata allows it, in the background, from the moment they
 * begin to work; and again when they change their mind.
 */
export function openRuntimes({ runtimes }: Pick<Kata, 'runtimes'>): Runtimes {
  const preference = persistedSignal<RuntimePreference>(jsonItem('runtime'), 'auto', oneOf(...runtimePreferences));
  const status = signal<RuntimeStatus>({ webcontainer: 'off', worker: 'ready' });
  const hasContainer = runtimes.includes('webcontainer') && mayBoot();
  const isStarted = signal(false);
  const begin = () => void (isStarted.value = true);
  let prepared = prepareRuntimes('worker');
  effect(() => {
    prepared = prepareRuntimes(hasContainer ? preference.value : 'worker');
    if (isStarted.value) prepared.begin();
    return prepared.status((next) => (status.value = next));
  });
  return {
    hasContainer,
    preference,
    status,
    begin,
    choose() {
      begin();
      return prepared.choose();
    },
    place(name) {
      begin();
      return prepared.place(name);
    },
  };
}
