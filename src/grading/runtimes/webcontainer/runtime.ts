import type { FileSystemAPI, WebContainer } from '@webcontainer/api';
import { awakeTimeout } from '../../core/suspend-aware-timer.ts';
import type { Exit, Job, Runtime } from '../../core/runtime.ts';
import { createEventReader, createSecret, encodeInput, explainExit } from '../stdio-protocol.ts';
import type { ServeJob, ServerPlace } from '../../core/serve-protocol.ts';
import { watchPorts } from './ports.ts';

/** The part of a WebContainer that grading uses. */
export interface Container {
  fs: Pick<FileSystemAPI, 'mkdir' | 'writeFile' | 'rm'>;
  spawn: WebContainer['spawn'];
  on: WebContainer['on'];
}

/** Runs jobs, and keeps servers. */
export interface WebContainerRuntime extends Runtime, ServerPlace {
  readonly name: 'webcontainer';
}

/** A process that was killed has this long to be gone, in ms. */
const killMs = 1_000;
/** What a process printed last may arrive this long after its exit code, in ms. */
const drainMs = 500;
/** A run goes on with its next attempt at once: after this long without one it is over, in ms. */
const idleMs = 1_000;

/**
 * Runs jobs as `node` processes in a WebContainer that holds `engine.mjs`. The submission is a file while it
 * runs; the suites go over standard input only.
 *
 * A WebContainer may be unable to kill a process that never returns to its event loop
 * (https://github.com/stackblitz/webcontainer-core/issues/1121). Such an attempt is given up all the same, and
 * the next one runs beside what is left of it; when no more follows, `onStuck` asks for a new container.
 */
export function createWebContainerRuntime(
  container: Container,
  onStuck: () => void = () => undefined,
): WebContainerRuntime {
  let addressOf: ReturnType<typeof watchPorts> | undefined;
  let active = 0;
  let stuck = false;
  let idleTimer: ReturnType<typeof setTimeout> | undefined;
  const run = async <Event>(...request: RunArguments<Event>): Promise<Exit> => {
    clearTimeout(idleTimer);
    attempts += 1;
    active += 1;
    const folder = `runs/${String(attempts)}`;
    const exit = await Promise.race([attempt(container, folder, request), killTimeout(request[2])]);
    void removeFolder(container, folder);
    active -= 1;
    stuck ||= exit === notKilled;
    if (stuck && active === 0) idleTimer = setTimeout(onStuck, idleMs);
    return exit;
  };
  return {
    name: 'webcontainer',
    run,
    serve(...request) {
      addressOf ??= watchPorts(container);
      return run(...request);
    },
    address: (port) => (addressOf ??= watchPorts(container))(port),
  };
}

/** Counted for the page, not for a runtime: a folder is removed in the background, and must not be another's. */
let attempts = 0;

type EngineListener<Event> = (event: Event, send: (message: object) => void) => void;
type RunArguments<Event> = [job: Job | ServeJob, hear: EngineListener<Event>, signal: AbortSignal];

const notKilled: Exit = { how: 'died', reason: 'the process could not be ended' };

/** Resolves when a run has been aborted and is still there. */
function killTimeout(signal: AbortSignal): Promise<Exit> {
  return new Promise((resolve) => {
    const startTimer = (): void => void awakeTimeout(() => resolve(notKilled), killMs);
    if (signal.aborted) startTimer();
    else signal.addEventListener('abort', startTimer, { once: true });
  });
}

async function attempt<Event>(
  container: Container,
  folder: string,
  [job, onEvent, signal]: RunArguments<Event>,
): Promise<Exit> {
  try {
    const path = `${folder}/submission.json`;
    await container.fs.mkdir(folder, { recursive: true });
    await container.fs.writeFile(path, JSON.stringify(job.modules));
    // By environment, not by argument: a `node` on the browser's engine cannot keep the limit, but starts.
    const env = { NODE_OPTIONS: `--max-old-space-size=${String(job.limits.memoryMb)}` };
    const child = await container.spawn('node', ['engine.mjs', path], { env });
    signal.addEventListener('abort', () => child.kill(), { once: true });
    if (!signal.aborted) return await communicate(child, { ...job, modules: {} }, onEvent);
    child.kill();
    return { how: 'died', reason: 'it was stopped before it began' };
  } catch (error) {
    return {
      how: 'died',
      reason: `the WebContainer failed: ${error instanceof Error ? error.message : String(error)}`,
    };
  }
}

type Child = Awaited<ReturnType<Container['spawn']>>;

function communicate<Event>(
  child: Child,
  job: Job | ServeJob,
  onEvent: EngineListener<Event>,
): Promise<Exit> {
  const secret = createSecret();
  const input = child.input.getWriter();
  return new Promise((resolve, reject) => {
    const send = (data: object): void => void input.write(encodeInput(data)).catch(reject);
    const reader = createEventReader<Event & { type: string }>(secret, (event) => {
      onEvent(event, send);
      if (event.type === 'finished') resolve({ how: 'finished' });
    });
    const output = child.output.pipeTo(new WritableStream({ write: reader.read })).catch(() => undefined);
    send({ secret, job });
    child.exit.then(async (code) => {
      await Promise.race([output, new Promise((drained) => setTimeout(drained, drainMs))]);
      resolve({ how: 'died', reason: explainExit(`code ${String(code)}`, reader.leftover()) });
    }, reject);
  });
}

/** A container that is gone has nothing to tidy up. */
const removeFolder = async (container: Container, folder: string): Promise<void> => {
  try {
    await container.fs.rm(folder, { recursive: true, force: true });
  } catch {
    return;
  }
};
