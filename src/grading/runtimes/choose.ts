import type { Runtime } from '../core/runtime.ts';
import type { ServerRuntime } from '../core/serve-protocol.ts';
import { gradingUrls, workerRuntime } from './site.ts';
import { createWebContainerBoot } from './webcontainer/boot-status.ts';
import type { BootStatus, WebContainerBoot } from './webcontainer/boot-status.ts';
import { shouldBoot, type RuntimePreference } from './webcontainer/permission.ts';

/** The state of the runtimes. `reason` tells the learner why a WebContainer did not boot. */
export interface RuntimeStatus {
  webcontainer: BootStatus['state'];
  reason?: string;
  /** Whether another boot can succeed without reloading the page. */
  canRetry?: boolean;
}

/** The runtime for the next run. `note` explains why it is not the preferred one. */
export interface RuntimeChoice {
  runtime: Runtime;
  note?: string;
}

/** Long enough for a first visit on a slow connection. The Worker grades in the meantime. */
const bootTimeoutMs = 60_000;

const fallbackNote =
  'Your code ran in a Web Worker instead of a WebContainer, which does not affect the result.';

let boot: WebContainerBoot | undefined;

const pageBoot = (): WebContainerBoot => {
  boot ??= createWebContainerBoot({ engineUrl: gradingUrls.nodeEngineUrl, timeoutMs: bootTimeoutMs });
  return boot;
};

/**
 * Boots a WebContainer in the background after `begin`, if `shouldBoot` allows it. `choose` never waits for it. The
 * Worker's engine loads on first use, unless the caller has warmed it.
 */
export function prepareRuntimes(preference: RuntimePreference) {
  const worker = workerRuntime();
  const container = pageBoot();
  return {
    /** Call it when the learner starts working. Merely reading a page must not contact a third party. */
    begin(): void {
      if (shouldBoot(preference)) container.start();
    },
    choose: (): RuntimeChoice => chooseRuntime(preference, container, worker),
    /** The runtime for hosting a server; `undefined` if a WebContainer is wanted but not ready. */
    place: (name: 'worker' | 'webcontainer'): ServerRuntime | undefined =>
      name === 'worker' ? worker : container.runtime(),
    /** Boots whatever the preference, because the learner asked for the terminal. */
    startContainer: container.start,
    openForShell: container.openForShell,
    /** Calls `listener` with the current status and on every change. Returns a function that unsubscribes. */
    status(listener: (status: RuntimeStatus) => void): () => void {
      listener(statusOf(container.status()));
      return container.subscribe((status) => listener(statusOf(status)));
    },
  };
}

/** Never waits for a WebContainer: falls back to the Worker, with a note if the learner expected otherwise. */
export function chooseRuntime(
  preference: RuntimePreference,
  container: Pick<WebContainerBoot, 'status' | 'hasShell'> & { runtime(): Runtime | undefined },
  worker: Runtime,
): RuntimeChoice {
  if (preference === 'worker') return { runtime: worker };
  // A shell can kill any process in its container, and a stuck test would restart the container under the shell.
  if (preference === 'auto' && container.hasShell()) return { runtime: worker };
  const ready = container.runtime();
  if (ready) return { runtime: ready };
  const status = container.status();
  if (status.state === 'failed') return { runtime: worker, note: `${fallbackNote} ${status.reason}` };
  if (preference === 'auto') return { runtime: worker };
  return { runtime: worker, note: 'The WebContainer is still starting, so this run did not use it.' };
}

const statusOf = (status: BootStatus): RuntimeStatus => ({
  webcontainer: status.state,
  ...(status.state === 'failed' && { reason: status.reason, canRetry: status.canRetry }),
});
