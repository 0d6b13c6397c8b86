import { toBootError } from './boot-error.ts';
import type { BootProblem } from './boot-error.ts';
import { bootWebContainer } from './boot.ts';
import type { BootOptions } from './boot.ts';
import { createWebContainerRuntime } from './runtime.ts';
import type { Container, WebContainerRuntime } from './runtime.ts';

/** How far the page's WebContainer is; `reason` is for the learner, once. */
export type BootStatus =
  | { state: 'off' | 'booting' | 'ready' }
  | { state: 'failed'; problem: BootProblem; reason: string; canRetry: boolean };

/** The page's WebContainer, booting in the background while everything else goes on. */
export interface WebContainerBoot {
  /** Begins to boot; does nothing while a container boots or is ready. */
  start(): void;
  /** Calls the boot off, or tears the container down. */
  stop(): void;
  status(): BootStatus;
  /** Calls `listener` with every new status; returns what ends that. */
  subscribe(listener: (status: BootStatus) => void): () => void;
  /** The runtime while the status is `ready`; ask before every run. */
  runtime(): WebContainerRuntime | undefined;
}

type Boot = (options: BootOptions) => Promise<Container & { teardown(): void }>;

/** Prepares the page's background boot; there is one in a page. Nothing is loaded before `start`. */
export function createWebContainerBoot(
  options: Omit<BootOptions, 'signal'>,
  boot: Boot = bootWebContainer,
): WebContainerBoot {
  let status: BootStatus = { state: 'off' };
  let runtime: WebContainerRuntime | undefined;
  let dispose = (): void => undefined;
  const listeners = new Set<(status: BootStatus) => void>();

  const setStatus = (next: BootStatus): void => {
    status = next;
    for (const listener of [...listeners]) listener(next);
  };

  const begin = (): void => {
    const controller = new AbortController();
    dispose = () => controller.abort();
    setStatus({ state: 'booting' });
    boot({ ...options, signal: controller.signal }).then(
      (container) => {
        if (controller.signal.aborted) container.teardown();
        else open(container);
      },
      (error: unknown) => {
        if (controller.signal.aborted) return;
        const { problem, message: reason, canRetry } = toBootError(error);
        setStatus({ state: 'failed', problem, reason, canRetry });
      },
    );
  };

  const open = (container: Awaited<ReturnType<Boot>>): void => {
    const current = createWebContainerRuntime(container, () => {
      close();
      begin();
    });
    runtime = current;
    dispose = () => container.teardown();
    container.on('error', ({ message }) => {
      if (status.state !== 'ready' || runtime !== current) return;
      close();
      const { problem, message: reason } = toBootError(message);
      setStatus({ state: 'failed', problem, reason, canRetry: true });
    });
    setStatus({ state: 'ready' });
  };

  const close = (): void => {
    runtime = undefined;
    try {
      dispose();
    } catch {
      // Somebody else has torn it down.
    }
  };

  return {
    start() {
      if (status.state !== 'booting' && status.state !== 'ready') begin();
    },
    stop() {
      close();
      setStatus({ state: 'off' });
    },
    status: () => status,
    subscribe(listener) {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
    runtime: () => runtime,
  };
}
