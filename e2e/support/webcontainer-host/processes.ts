import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import type { ServerResponse } from 'node:http';
import { constants } from 'node:os';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import type { HostOptions } from './host.ts';
import type { createPorts } from './ports.ts';

/** The client's request to spawn a process. */
export interface RunRequest {
  command: string;
  args: string[];
  env?: Record<string, string>;
}

/** The size of a terminal's output chunks, in bytes. Small and prime, so that any token or character gets split. */
const chunkSize = 61;

const preload = (file: string): string => `--import ${new URL(file, import.meta.url).href}`;

/** The processes of one container. Only `node` is supported. */
export function createProcesses(
  cwd: string,
  ports: ReturnType<typeof createPorts>,
  { node = process.execPath, terminal, ignoresKill, badDescriptors }: HostOptions,
) {
  const preloads = ['report-ports.mjs', ...(badDescriptors ? ['bad-descriptors.mjs'] : [])].map(preload);
  const running = new Map<number, { child: ChildProcess; print: (data: Buffer) => void }>();

  const run = async ({ command, args, env }: RunRequest, response: ServerResponse): Promise<void> => {
    if (command !== 'node') throw new Error(`spawn ${command} ENOENT`);
    const child = spawn(node, args, {
      cwd,
      stdio: ['pipe', 'pipe', 'pipe', 'pipe'],
      env: { ...env, NODE_OPTIONS: `${env?.['NODE_OPTIONS'] ?? ''} ${preloads.join(' ')}` },
    });
    await once(child, 'spawn');
    const opened: number[] = [];
    createInterface(child.stdio[3] as Readable).on('line', (line) => {
      opened.push(Number(line));
      void ports.opened(Number(line));
    });
    const pid = child.pid as number;
    const send = (message: object): void => void response.write(`${JSON.stringify(message)}\n`);
    const print = (data: Buffer): void => {
      for (const chunk of terminal ? asTerminal(data) : [data]) send({ output: chunk.toString('base64') });
    };
    running.set(pid, { child, print });
    child.stdout?.on('data', print);
    child.stderr?.on('data', print);
    child.stdin?.on('error', () => undefined);
    child.on('close', (code, signal) => {
      running.delete(pid);
      for (const port of opened) void ports.closed(port);
      send({ exit: code ?? 128 + (signal ? constants.signals[signal] : 0) });
      response.end();
    });
    // In a browser, closing the frame ends everything that runs in it.
    response.on('close', () => child.kill('SIGKILL'));
    send({ pid });
  };

  const write = (pid: number, data: string): void => {
    const process = running.get(pid);
    if (terminal) process?.print(Buffer.from(data));
    process?.child.stdin?.write(data);
  };

  const end = async (): Promise<void> => {
    const children = [...running.values()].map(({ child }) => child);
    await Promise.all(children.map((child) => (child.kill('SIGKILL'), once(child, 'close'))));
  };

  return {
    run,
    write,
    end,
    count: () => running.size,
    kill: (pid: number): void => {
      if (!ignoresKill) running.get(pid)?.child.kill('SIGKILL');
    },
  };
}

function asTerminal(data: Buffer): Buffer[] {
  const text = Buffer.from(data.toString('latin1').replace(/\n/g, '\r\n'), 'latin1');
  const count = Math.ceil(text.length / chunkSize);
  return Array.from({ length: count }, (_, i) => text.subarray(i * chunkSize, (i + 1) * chunkSize));
}
