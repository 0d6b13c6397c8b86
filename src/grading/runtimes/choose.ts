import type { Runtime } from '../core/runtime.ts';
import type { ServerPlace } from '../core/serve-protocol.ts';
import { gradingUrls, workerRuntime } from './site.ts';
import { createWebContainerBoot } from './webcontainer/boot-status.ts';
import type { BootStatus, WebContainerBoot } from './webcontainer/boot-status.ts';
import { shouldBoot } from './webcontainer/permission.ts';

/** What the learner wants: `auto` takes a WebContainer where one has booted, a Worker otherwise. */
export type RuntimePreference = 'auto' | 'worker' | 'webcontainer';

/** How far the runtimes are; `reason` says why a WebContainer did not boot, for the learner. */
export interface RuntimeStatus {
  webcontainer: BootStatus['state'];
  reason?: string;
  worker: 'ready';
}

/** The runtime for the next run; `note` says why it is not the one that was wished for. */
export interface RuntimeChoice {
  runtime: Runtime;
  note?: string;
}

/** Long enough for a first visit on a slow line, in ms; nobody waits for it: the Worker grades meanwhile. */
const bootTimeoutMs = 60_000;

let boot: WebContainerBoot | undefined;

const pageBoot = (): WebContainerBoot => {
  boot ??= createWebContainerBoot({ engineUrl: gradingUrls.nodeEngineUrl, timeoutMs: bootTimeoutMs });
  return boot;
};

/**
 * Gets the runtimes ready in the background: the Worker at once, a WebContainer after `begin`, if `shouldBoot`
 * says so. `choose` answers at once, with what is ready at that moment.
 */
export function prepareRuntimes(preference: RuntimePreference) {
  const worker = workerRuntime();
  worker.warm();
  const container = pageBoot();
  return {
    /** To be called when somebody begins to work: reading calls nobody. */
    begin(): void {
      if (shouldBoot(preference)) container.start();
    },
    choose: (): RuntimeChoice => chooseRuntime(preference, container, worker),
    /** Where a server can live now: without a network in the Worker, over HTTP where a container is ready. */
    place: (name: 'worker' | 'webcontainer'): ServerPlace | undefined =>
      name === 'worker' ? worker : container.runtime(),
    /** Tells `listener` the status now and whenever it changes; returns what ends that. */
    status(listener: (status: RuntimeStatus) => void): () => void {
      listener(statusOf(container.status()));
      return container.subscribe((status) => listener(statusOf(status)));
    },
  };
}

/** The rule of choice: never wait, and say so if it is not what was asked for. */
export function chooseRuntime(
  preference: RuntimePreference,
  container: Pick<WebContainerBoot, 'status'> & { runtime(): Runtime | undefined },
  worker: Runtime,
): RuntimeChoice {
  if (preference === 'worker') return { runtime: worker };
  const ready = container.runtime();
  if (ready) return { runtime: ready };
  const status = container.status();
  if (status.state === 'failed') return { runtime: worker, note: status.reason };
  if (preference === 'auto') return { runtime: worker };
  return { runtime: worker, note: 'The WebContainer is still starting; this run did not wait for it.' };
}

const statusOf = (status: BootStatus): RuntimeStatus => ({
  webcontainer: status.state,
  worker: 'ready',
  ...(status.state === 'failed' && { reason: status.reason }),
});
