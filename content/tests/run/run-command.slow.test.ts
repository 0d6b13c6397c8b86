import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import * as http from 'node:http';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { sendRequest } from '../../../src/grading/engine/http/http-client.ts';
import { cleanUp, createFolder, eventually, Run } from './running-kata.ts';

afterEach(cleanUp);

/** Stands in for the learner's node. A request's `value` says what it does. */
const scriptedNode = `export class RaftLog {
  role = 'follower';
  constructor(private env: any) {}
  start() { console.log('first start'); }
  restart() { console.log('restarted with', this.env.storage.get('synced'), this.env.storage.get('unsynced')); }
  receive() {}
  request({ value }: any, number: number) {
    if (value === 'throw') throw new RangeError('no such entry');
    if (value === 'loop') console.log('looping');
    while (value === 'loop');
    this.env.storage.set('synced', value);
    this.env.storage.sync();
    this.env.storage.set('unsynced', value);
    this.env.reply(number, value);
  }
}
`;

const scriptedFolder = (code = scriptedNode) => createFolder('raft-log', () => ({ 'raft-log.ts': code }));
const write = (value: string): string => JSON.stringify({ client: 'ann', serial: 1, op: 'write', value });

/** A zombie has ended, but in a container there may be no process that reaps it. */
const isAlive = (pid: number | undefined): boolean =>
  execFileSync('ps', ['-A', '-o', 'pid=,stat='], { encoding: 'utf8' })
    .split('\n')
    .some((line) => new RegExp(`^\\s*${String(pid)} +[^Z ]`).test(line));

test('a node that throws is reported with its line, and restarts with only its synced writes', async () => {
  const run = await new Run(await scriptedFolder()).ready();
  run.type(`send n1 ${write('a')}`);
  await eventually(() => run.output.includes('"value":"a"} → "a"'));
  expect(await run.post('n1', write('throw'))).toMatchObject({ status: 503 });
  await eventually(() =>
    run.output.includes(
      'n1  crashed while handling a client’s request: RangeError: no such entry (raft-log.ts:8)',
    ),
  );
  expect(await run.post('n1', write('b'))).toEqual({ status: 503, text: 'n1 is down.' });
  await run.command('restart');
  await eventually(() => run.output.includes('n1  restarted with a undefined'));
});

test('bad requests, web pages, a busy port and a second run are rejected, and the cluster is unharmed', async () => {
  const dir = await scriptedFolder();
  const run = await new Run(dir).ready();
  const { port, host } = new URL(run.url);
  const killWith = async (...headers: [string, string][]) =>
    (
      await sendRequest(
        http,
        { port: Number(port), host },
        { method: 'POST', target: '/', headers, body: 'kill all' },
      )
    ).status;
  expect(await killWith(['Origin', 'https://example.com'])).toBe(403);
  expect(await killWith(['Origin', 'http://localhost:1'])).toBe(403);
  expect(await killWith(['Origin', 'null'])).toBe(403);
  expect(await killWith(['Host', `example.com:${port}`], ['Origin', `http://example.com:${port}`])).toBe(403);

  for (const [path, body, status, text] of [
    ['n1', '{op:read}', 400, 'not usable JSON'],
    ['n1', 'null', 400, '`op` must be'],
    ['n1', ' '.repeat(1_000_001), 413, 'at most 1 MB'],
    ['follower', write('a'), 409, 'name one of n1, n2, n3'],
    ['', 'constructor', 400, 'There is no command'],
    ['', 'kill', 400, 'some of n1, n2, n3'],
    ['', 'partition all', 400, 'one side'],
  ] as const)
    expect(await run.post(path, body)).toEqual({ status, text: expect.stringContaining(text) });

  const samePort = new Run(dir, '--fresh', '--port', port);
  const sameData = new Run(dir, '--fresh');
  expect(await Promise.all([samePort.exitCode, sameData.exitCode])).toEqual([1, 1]);
  expect(samePort.output).toContain(`Port ${port} is already in use`);
  expect(sameData.output).toContain('is already running this cluster');
  expect((await run.nodes()).map(({ state }) => state)).toEqual(['running', 'running', 'running']);
  expect(await run.post('n1', `\uFEFF${write('a')}`)).toEqual({ status: 200, text: '"a"' });
});

test('the starter is recognised, and code that cannot start ends the run with the cause', async () => {
  const dir = await createFolder('raft-log', () => ({}));
  const starter = await new Run(dir).ready();
  expect(starter.output).toContain('still the starter');
  await starter.stop('SIGINT');

  for (const [code, message] of [
    ['export class RaftLog {\n  let\n  x = ;', /not valid TypeScript.*raft-log\.ts:3/],
    ['\nthrow new Error("too early");', /crashed while loading: Error: too early \(raft-log\.ts:2\)/],
  ] as const) {
    await writeFile(join(dir, 'raft-log.ts'), code);
    const run = new Run(dir);
    expect(await run.exitCode).toBe(1);
    expect(run.output).toMatch(message);
    expect(run.output).not.toContain('still the starter');
  }
});

test.skipIf(process.platform === 'win32').each(['SIGINT', 'SIGHUP', 'SIGKILL'] as const)(
  'after %s no process is left, not even a paused or looping one',
  async (signal) => {
    const run = await new Run(await scriptedFolder()).ready();
    const pids = (await run.nodes()).map(({ pid }) => pid);
    await run.command('pause n2');
    run.type(`send n1 ${write('loop')}`);
    await eventually(() => run.output.includes('looping'));
    expect(pids.map(isAlive)).toEqual([true, true, true]);
    expect(await run.stop(signal)).toBe(signal === 'SIGKILL' ? null : 0);
    if (signal === 'SIGKILL') await eventually(() => !pids.some(isAlive));
    expect(pids.filter(isAlive)).toEqual([]);
  },
);

/** A node in "another language". It responds with its process ID and the value that it had stored before. */
const program = `import { createInterface } from 'node:readline';
let stored;
createInterface({ input: process.stdin }).on('line', (line) => {
  const { event, storage, restart, request, number } = JSON.parse(line);
  const respond = (reply) => console.log(JSON.stringify(reply));
  if (event === 'hello') return respond({ protocol: 1 });
  if (event === 'start') {
    stored = storage.value ?? null;
    console.error('restart:', restart);
    return respond({ effects: [], state: { role: 'follower', term: 0, commit: 0, entries: [], snapshot: {} } });
  }
  if (request.value === 'throw') return respond({ effects: [], error: { message: 'oh', file: 'node.mjs', line: 12 } });
  if (request.value === 'exit') process.exit(3);
  const reply = { effect: 'reply', number, result: { pid: process.pid, stored } };
  respond({ effects: [{ effect: 'set', key: 'value', value: request.value }, { effect: 'sync' }, reply] });
});
setInterval(() => {}, 1000);
`;

test.skipIf(process.platform === 'win32')(
  'a program is a node too: it recovers its storage and ends with its node',
  async () => {
    const manifest = {
      kata: 'raft-log',
      language: 'javascript',
      program: { run: [process.execPath, 'node.mjs'] },
    };
    const dir = await createFolder('raft-log', () => ({
      'node.mjs': program,
      'lockstep.json': JSON.stringify(manifest),
    }));
    const run = await new Run(dir).ready();
    const send = async (value: string) =>
      JSON.parse((await run.post('n1', write(value))).text) as { pid: number };
    const first = await send('a');
    await run.command('restart n1');
    expect(isAlive(first.pid)).toBe(false);
    const second = await send('b');
    expect(second).toMatchObject({ stored: 'a' });

    await Promise.all([run.post('n2', write('throw')), run.post('n3', write('exit'))]);
    for (const text of ['n1  restart: true', 'Error: oh (node.mjs:12)', 'n3  its program exited with code 3'])
      await eventually(() => run.output.includes(text));
    expect(isAlive(second.pid)).toBe(true);
    await run.stop('SIGKILL');
    await eventually(() => !isAlive(second.pid));
  },
);

/** The TCP ports on which a process's children listen. */
function portsOfChildren(pid: number | undefined): number[] {
  const children =
    execFileSync('ps', ['-o', 'pid=', '--ppid', String(pid)], { encoding: 'utf8' }).match(/\d+/g) ?? [];
  const links = children.flatMap((child) =>
    readdirSync(`/proc/${child}/fd`).map((fd) => readlinkSync(`/proc/${child}/fd/${fd}`)),
  );
  const rows = ['tcp', 'tcp6']
    .filter((name) => existsSync(`/proc/net/${name}`))
    .flatMap((name) => readFileSync(`/proc/net/${name}`, 'utf8').split('\n'));
  return rows
    .map((row) => row.trim().split(/\s+/))
    .filter((row) => row[3] === '0A' && links.includes(`socket:[${String(row[9])}]`))
    .map(([, address = '']) => parseInt(address.slice(-4), 16));
}

test.runIf(process.platform === 'linux')(
  'a server can be reached only through the port that `run` prints',
  async () => {
    const run = await new Run(await createFolder('url-shortener')).ready();
    const statusOf = async (port: number, ...headers: (readonly [string, string])[]) =>
      (
        await sendRequest(
          http,
          { port, host: 'localhost' },
          { method: 'GET', target: '/', headers, body: '' },
        )
      ).status;
    const [internal = 0, ...others] = portsOfChildren(run.pid);
    expect(others).toEqual([]);
    expect(await statusOf(internal)).toBe(403);
    expect(await statusOf(internal, ['x-lockstep-console', '1'])).toBe(403);
    const port = Number(new URL(run.url).port);
    expect([await statusOf(port), await statusOf(port, ['Origin', 'https://example.com'])]).toEqual([
      200, 403,
    ]);
  },
);
