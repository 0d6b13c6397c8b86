import type { PyProxy } from 'pyodide/ffi';
import { collectionHook, growthLimit } from '../../kit/test-case.ts';
import type { Job, PythonJob } from '../core/runtime.ts';
import type { EngineHost, PythonSession } from '../engine/host.ts';
import type { Channel } from '../programs/connection.ts';
import { connectProgram } from '../programs/program-under-test.ts';
import type { Fields, HostLine } from '../programs/protocol.ts';
import { standInPackage } from '../programs/stand-in-files.ts';
import { Bridge, type Send } from './bridge.ts';
import { loadInterpreter } from './interpreter.ts';
import { standInModule } from './members.ts';
import { splitPack } from './pack.ts';
import { pythonPackage } from './request.ts';
import { createTranslator } from './translate-events.ts';

const { queueMicrotask, setTimeout } = globalThis;

/** The most output that one turn of a node keeps, in characters. */
const maxTurnLog = 6_000;

type TextFunction = (text: string) => string;

/** Starts Python from its snapshot, without running any of the learner's code. Call it after hardening. */
export async function startPython(
  job: Job,
  packed: Uint8Array,
  compile: EngineHost['compile'],
): Promise<PythonSession> {
  const { files, declared } = job.python as PythonJob;
  const pack = splitPack(packed);
  const pyodide = await loadInterpreter(pack, compile, { _loadSnapshot: pack.snapshot });
  // WebKit ends a terminated Worker only when its WebAssembly calls JavaScript, as the check for an interrupt does.
  if (/AppleWebKit(?!.*Chrome)/.test(globalThis.navigator?.userAgent ?? ''))
    pyodide.setInterruptBuffer(new Int32Array(1));
  const session = pyodide.pyimport('lockstep_bridge.session') as PyProxy & {
    connect(host: object): Send;
    node_handler(askHost: TextFunction): TextFunction;
  };
  /** Defined during a node's turn, whose output belongs in the trace. */
  let turnLog: string | undefined;
  const host = {
    answer: (handle: number, owner: number, request?: string) => bridge.answer(handle, owner, request),
    value: (handle: number) => bridge.valueOf(handle),
    write(line: string) {
      if (turnLog === undefined) console.log(line);
      else if (turnLog.length < maxTurnLog) turnLog += `${line.slice(0, maxTurnLog)}\n`;
    },
  };
  const bridge: Bridge = new Bridge(explainingFatalErrors(session.connect(host)));
  bridge.control('configure', Object.entries(files), JSON.stringify(declared ?? {}), [
    defer,
    rethrow,
    whenSettled,
  ]);
  collectionHook.collect = () => bridge.control('collect_garbage');
  // The bridge adds the same time to a call at every size, which would hide a scan below the usual limit.
  Object.assign(growthLimit, { ratio: 6, clear: 24 });

  let respond: ((query: Fields) => HostLine) | undefined;
  let [reply, log]: [string | undefined, string] = [undefined, ''];
  const receive = explainingFatalErrors(
    session.node_handler((query: string) => JSON.stringify(respond?.(JSON.parse(query) as Fields))),
  );
  const channel: Channel = {
    write(lines, onQuery) {
      const outer = [respond, turnLog] as const;
      [respond, turnLog] = [onQuery, ''];
      try {
        reply = receive(lines);
      } finally {
        log = turnLog;
        [respond, turnLog] = outer;
      }
    },
    readLine: () => reply,
    takeLog: () => ([log, (log = '')] as const)[0],
  };
  const program = job.program && connectProgram(job.program, channel, () => undefined);

  const python = {
    exportsOf: (path: string) => standInModule(bridge, path),
    testsIn: (path: string) => bridge.control('tests_in', path),
  };
  return {
    packages: { [pythonPackage]: python, ...(program && { [standInPackage]: program.exports }) },
    startStage: () => void bridge.control('start_stage', declared?.types ?? '', program ? 'main.py' : ''),
    finishTest() {
      try {
        bridge.control('end_line');
      } catch (error) {
        return [{ kind: 'crash', message: (error as Error).message, rootCause: true }];
      }
      return program?.finishTest() ?? [];
    },
    translate: createTranslator(job.python as PythonJob),
  };
}

const defer = (callback: () => void, ms?: number): void =>
  ms === undefined ? queueMicrotask(callback) : void setTimeout(() => callback(), ms);

const whenSettled = (promise: Promise<unknown>, resolve: () => void, reject: () => void): void =>
  void promise.then(resolve, reject);

function rethrow(error: unknown): never {
  throw error;
}

/** The bridge catches every exception, so an error that escapes has ended the interpreter. */
const explainingFatalErrors =
  <Args extends unknown[], Result>(call: (...args: Args) => Result) =>
  (...args: Args): Result => {
    try {
      return call(...args);
    } catch (cause) {
      const message =
        'The Python interpreter has stopped. The usual causes are very deep recursion and `os._exit`.';
      throw Object.assign(new Error(message, { cause }), { rootCause: true });
    }
  };
