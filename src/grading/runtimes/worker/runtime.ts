import { awakeTimeout } from '../../core/suspend-aware-timer.ts';
import type { Exit, Job, Runtime } from '../../core/runtime.ts';
import type { ServeJob, ServerPlace } from '../../core/serve-protocol.ts';
import { openFrame } from './frame.ts';
import type { SandboxFrame } from './frame.ts';

/** A frame that does not answer within this many ms has lost its process, as after a memory bomb. */
const responseTimeoutMs = 2_000;

/** What a server in a Worker is called: nothing but messages ever reaches it. */
const baseUrl = 'http://localhost:3000';

/** Where the site serves the two files that the runtime is made of. */
export interface WorkerUrls {
  sandboxUrl: string;
  engineUrl: string;
}

/** A runtime with a head start: `warm` loads the frame and the engine before they are needed. */
export interface WorkerRuntime extends Runtime, ServerPlace {
  readonly name: 'worker';
  warm(): void;
}

/**
 * Runs jobs in Workers of an opaque origin: no cookies, storage, DOM or network of the site. Each attempt
 * gets a Worker of its own; a frame whose process died is replaced.
 */
export function createWorkerRuntime({ sandboxUrl, engineUrl }: WorkerUrls): WorkerRuntime {
  let frame: Promise<SandboxFrame> | undefined;
  let attempts = 0;

  const open = (): Promise<SandboxFrame> => {
    frame ??= openFrame(sandboxUrl, engineUrl).catch((error: unknown) => {
      frame = undefined;
      throw error;
    });
    return frame;
  };
  const replace = async (dead: SandboxFrame): Promise<void> => {
    if ((await frame) === dead) frame = undefined;
    dead.remove();
  };

  const run = async <Event>(
    job: Job | ServeJob,
    onEvent: EngineListener<Event>,
    signal: AbortSignal,
  ): Promise<Exit> => {
    attempts += 1;
    try {
      const current = await open();
      const exit = await attempt(current, attempts, job, onEvent, signal);
      if (exit !== 'no answer') return exit;
      await replace(current);
      const retry = await attempt(await open(), attempts, job, onEvent, signal);
      return retry === 'no answer' ? { how: 'died', reason: 'the sandbox does not answer' } : retry;
    } catch (error) {
      return { how: 'died', reason: (error as Error).message };
    }
  };
  return {
    name: 'worker',
    run,
    serve: run,
    address: () => Promise.resolve(baseUrl),
    warm: () => void open().catch(() => undefined),
  };
}

/** Hears what an engine says, and can answer on the same port. */
type EngineListener<Event> = (event: Event, send: (message: object) => void) => void;

function attempt<Event>(
  frame: SandboxFrame,
  id: number,
  job: Job | ServeJob,
  onEvent: EngineListener<Event>,
  signal: AbortSignal,
): Promise<Exit | 'no answer'> {
  const { port1, port2 } = new MessageChannel();
  return new Promise((resolve) => {
    const end = (exit: Exit | 'no answer'): void => {
      stopTimer();
      unlisten();
      signal.removeEventListener('abort', abort);
      port1.close();
      frame.send({ type: 'kill', id });
      resolve(exit);
    };
    const abort = (): void => end({ how: 'died', reason: 'stopped' });
    const stopTimer = awakeTimeout(() => end('no answer'), responseTimeoutMs);
    const unlisten = frame.listen((message) => {
      if (message.type === 'spawned' && message.id === id) stopTimer();
      if (message.type === 'broken' && message.id === id) end({ how: 'died', reason: message.reason });
    });
    port1.onmessage = ({ data }: MessageEvent<Event & { type: string }>) => {
      stopTimer();
      onEvent(data, (message) => port1.postMessage(message));
      if (data.type === 'finished') end({ how: 'finished' });
    };
    signal.addEventListener('abort', abort, { once: true });
    if (signal.aborted) abort();
    else {
      frame.send({ type: 'run', id }, [port2]);
      port1.postMessage(job);
    }
  });
}
