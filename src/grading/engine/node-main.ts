/**
 * The engine as a Node program, for the command line, WebContainers and a learner's folder.
 *
 * Standard input carries one job, as a line of `encodeInput`. A server job keeps running and receives messages in
 * the same format. If the first argument is a folder, each line is instead an `inputFile` in it. With
 * `plainInputEnv`, each input line is a job in plain JSON.
 *
 * Standard output carries one event per line, prefixed with the job's secret, so that learner code cannot
 * forge one.
 */
import { Buffer } from 'node:buffer';
import { existsSync, readFileSync, readSync, unlinkSync } from 'node:fs';
import process from 'node:process';
import { Script } from 'node:vm';
import { isMarker, isWebContainer, reportedRejections } from '../../kit/rejections.ts';
import { collectionHook } from '../../kit/stories/test-case.ts';
import { collectorGlobal, encodeEvent, inputFile, plainInputEnv } from '../runtimes/stdio-protocol.ts';
import { connectProgram } from '../programs/program-under-test.ts';
import { restoreInterpreter, startPython } from '../python/session.ts';
import { idleIntervalMs } from '../core/events.ts';
import type { Job } from '../core/runtime.ts';
import type { ServeEvent, ServeJob, ServeMessage } from '../core/serve-protocol.ts';
import { removeUnlistedGlobals, unlistedGlobals } from './globals.ts';
import { harden } from './harden.ts';
import type { EngineHost } from './host.ts';
import { createOutput } from './node-output.ts';
import { createProgramChannel } from './program-channel.ts';
import { runJob } from './run-job.ts';
import { serveHttp } from './http/serve-http.ts';
import { sharedRealm } from './shared-realm.ts';
import { bufferShim } from './imports/buffer-shim.ts';
import { withEmbeddedModules } from './imports/embedded-modules.ts';
import { defineNodeGlobals } from './imports/node-globals.ts';

interface Envelope {
  secret: string;
  job: Job | ServeJob;
}

const { setInterval } = globalThis;
const now = performance.now.bind(performance);
const decode = Buffer.from.bind(Buffer);
const exit = process.exit.bind(process);
/** Older versions of Node measure only the whole process. */
const cpuUsage = (): NodeJS.CpuUsage => process.threadCpuUsage?.() ?? process.cpuUsage();

if (collectorGlobal in globalThis) {
  collectionHook.collectHeap = Reflect.get(globalThis, collectorGlobal) as () => void;
  Reflect.set(globalThis, collectorGlobal, undefined);
}

// If the output is broken, the grader is gone and there is nowhere to report an error.
const stdout = createOutput('stdout', () => exit(1));
const stderr = createOutput('stderr', () => exit(1));

type ModuleFunction = ReturnType<EngineHost['compile']>;
const compiled = new Map<string, { code: string; body: ModuleFunction }>();

let onInput = (data: unknown): void => start(data as Envelope);
const receive = (line: string): void => onInput(JSON.parse(decode(line, 'base64').toString('utf8')));
/** How often a server looks for a new input file. */
const pollMs = 20;
let inputTimer: NodeJS.Timeout | undefined;

// Keeps the process alive for the watchdog if a promise never settles, and exits if the grader dies.
const graderPid = process.ppid;
setInterval(() => {
  if (process.ppid !== graderPid) exit(1);
}, 1_000);

// Plain input avoids Node's streams, which take longer to load than most stages take to run.
if (process.env['LOCKSTEP_INPUT'] === plainInputEnv.LOCKSTEP_INPUT) runAll().then(() => exit(0), fail);
else listen();

/** Runs jobs until the input ends, or until a job leaves a timer behind that would fire during the next. */
async function runAll(): Promise<void> {
  const timers = (): number => process.getActiveResourcesInfo().filter((kind) => kind === 'Timeout').length;
  const ownTimers = timers();
  for (let line = readLine(); line !== ''; line = timers() > ownTimers ? '' : readLine()) {
    const { secret, job } = JSON.parse(line) as { secret: string; job: Job };
    await runJob(withEmbeddedModules(job), createHost(secret));
  }
}

/** Blocks until a line arrives; the grader sends only one at a time. Returns '' at the end of the input. */
function readLine(): string {
  const chunks: Buffer[] = [];
  while (chunks.at(-1)?.at(-1) !== 0x0a) {
    const chunk = Buffer.allocUnsafe(262_144);
    const length = readSync(0, chunk);
    if (length === 0) break;
    chunks.push(chunk.subarray(0, length));
  }
  return Buffer.concat(chunks).toString('utf8');
}

function listen(): void {
  stdout.captureStream();
  stderr.captureStream();
  const folder = process.argv[2];
  if (folder !== undefined) return readInputFiles(folder);
  let rest = '';
  process.stdin.setEncoding('utf8').on('data', (chunk: string) => {
    const lines = `${rest}${chunk}`.split('\n');
    rest = lines.pop() ?? '';
    lines.forEach(receive);
  });
}

/** Deletes each file before acting on it, because the first holds the suites and the secret. */
function readInputFiles(folder: string): void {
  let count = 0;
  const read = (): void => {
    const path = inputFile(folder, count);
    const line = existsSync(path) ? readFileSync(path, 'utf8') : '';
    if (!line.endsWith('\n')) return;
    unlinkSync(path);
    count += 1;
    receive(line);
    read();
  };
  inputTimer = setInterval(read, pollMs);
  read();
}

function start({ secret, job }: Envelope): void {
  if ('serve' in job) serve(job, secret);
  else run(job, secret);
}

function run(job: Job, secret: string): void {
  onInput = () => undefined;
  clearInterval(inputTimer);
  void runJob(withEmbeddedModules(job), createHost(secret)).then(() => flushAndExit(0), fail);
}

function serve(job: ServeJob, secret: string): void {
  void serveHttp(withEmbeddedModules(job), createHost<ServeEvent>(secret)).then((onMessage) => {
    onInput = (data) => onMessage(data as ServeMessage);
  }, fail);
}

function fail(error: unknown): void {
  stderr.write(`the engine failed: ${String((error as Error).stack)}\n`);
  void flushAndExit(1);
}

async function flushAndExit(code: number): Promise<void> {
  await Promise.all([stdout.flush(), stderr.flush()]);
  exit(code);
}

function createHost<Event>(secret: string): EngineHost<Event> {
  let onError: (error: unknown) => void = () => undefined;
  return {
    emit: (event) => {
      stdout.write(encodeEvent(event, secret));
    },
    flush: () => stdout.flush(),
    compile,
    settle: reportedRejections,
    onUnhandledError: (listener) => {
      onError = (error) => {
        if (!isMarker(error)) listener(error);
      };
      for (const name of ['unhandledRejection', 'uncaughtException'])
        process.removeAllListeners(name).on(name, onError);
    },
    harden: (withFetchTypes) => {
      harden(withFetchTypes);
      removeUnlistedGlobals();
      defineNodeGlobals({ Buffer: bufferShim });
    },
    async startPython(job, sandbox, steps) {
      // Python can reach these bytes. As a `Buffer` they would lead to Node's shared pool, which holds the secret.
      const { buffer, byteOffset, length } = readFileSync(job.python?.pack as string);
      const pack = new Uint8Array(buffer, byteOffset, length);
      const interpreter = await restoreInterpreter(pack, sandbox.compile);
      return startPython(job, interpreter, { ...sandbox, cpuMs }, steps);
    },
    connectProgram: (job) =>
      connectProgram(job, createProgramChannel(createHeartbeat(secret)), () => exit(1)),
    ...(isWebContainer && sharedRealm(unlistedGlobals(), (error) => onError(error))),
  };
}

function cpuMs(): number {
  const { user, system } = cpuUsage();
  return (user + system) / 1_000;
}

/** Tells the grader that turns are completing. Timers do not fire while a simulation runs. */
function createHeartbeat(secret: string): () => void {
  let last = now();
  return () => {
    if (now() - last < idleIntervalMs) return;
    last = now();
    stdout.write(encodeEvent({ type: 'idle' }, secret));
  };
}

/** Reuses a file's function across stages and jobs, and with it V8's optimised code. */
function compile(code: string, path: string, params: readonly string[]): ModuleFunction {
  const cached = compiled.get(path);
  if (cached?.code === code) return cached.body;
  const wrapped = `(function(${params.join(',')}){${code}\n})`;
  const body = new Script(wrapped, { filename: `workspace/${path}` }).runInThisContext() as ModuleFunction;
  compiled.set(path, { code, body });
  return body;
}
