import { signal } from '@preact/signals';
import { expect, it } from 'vitest';
import type { Files } from '../../../domain/files.ts';
import type { ServeJob, ServeMessage, ServerPlace } from '../../../grading/core/serve-protocol.ts';
import { ServerSupervisor } from './server-supervisor.ts';
import type { PlaceName } from './server-supervisor.ts';

/** A place whose servers count their requests and end at `/ends`. */
function fakePlace(name: PlaceName) {
  const started: ServeJob[] = [];
  const place: ServerPlace = {
    name,
    address: () => Promise.resolve(`http://${name}`),
    serve: (job, hear, signal) =>
      new Promise((resolve) => {
        started.push(job);
        const number = started.length;
        let count = 0;
        const end = (reason: string): void => resolve({ how: 'died', reason });
        signal.addEventListener('abort', () => end('stopped'));
        const tell = (message: ServeMessage): void => {
          if (message.type === 'open') return hear({ type: 'ready' }, tell);
          if (message.request.target === '/ends') return end('out of memory');
          const body = `server ${String(number)}, request ${String((count += 1))}`;
          const response = { status: 200, statusText: '', headers: [], body, bytes: body.length };
          hear({ type: 'answered', id: message.id, response, durationMs: 1, dropped: [] }, tell);
        };
        hear({ type: 'listening' }, tell);
      }),
  };
  return { place, started };
}

function open() {
  const places = { worker: fakePlace('worker'), webcontainer: fakePlace('webcontainer') };
  const files = signal<Files>({ 'app.ts': 'export {};' });
  const place = signal<PlaceName>('worker');
  const notes: string[] = [];
  const supervisor = new ServerSupervisor({
    serve: '',
    limits: { testMs: 1_000, suiteMs: 1_000, memoryMb: 64 },
    files,
    place,
    placeOf: (name) => places[name].place,
    onNote: (text) => notes.push(text),
  });
  const ask = async (target = '/') => {
    const { answer, baseUrl } = await supervisor.ask({ method: 'GET', target, headers: [], body: '' });
    return `${baseUrl} ${answer.response?.body ?? answer.failure?.message ?? ''}`;
  };
  return { supervisor, files, place, places, notes, ask };
}

it('starts one server for requests that come at once, and keeps it', async () => {
  const { ask, places } = open();
  expect(await Promise.all([ask(), ask()])).toEqual([
    'http://worker server 1, request 1',
    'http://worker server 1, request 2',
  ]);
  expect(places.worker.started).toHaveLength(1);
});

it('starts one new one for new code, and says that what was stored is gone', async () => {
  const { ask, files, notes } = open();
  await ask();
  files.value = { 'app.ts': 'export const changed = 1;' };
  expect(await Promise.all([ask(), ask()])).toEqual([
    'http://worker server 2, request 1',
    'http://worker server 2, request 2',
  ]);
  expect(notes).toEqual([expect.stringMatching(/your new code.*gone/)]);
});

it('moves to where it is to be', async () => {
  const { ask, place, supervisor } = open();
  await ask();
  place.value = 'webcontainer';
  expect(await ask()).toBe('http://webcontainer server 1, request 1');
  expect(supervisor.running.value).toEqual({ place: 'webcontainer', baseUrl: 'http://webcontainer' });
});

it('starts again after one that has ended, and after one that was asked to', async () => {
  const { ask, supervisor, notes } = open();
  expect(await ask('/ends')).toMatch(/out of memory/);
  expect(supervisor.running.value).toBeUndefined();
  expect(notes).toEqual([]);
  expect(await ask()).toBe('http://worker server 2, request 1');
  supervisor.restart();
  expect(await ask()).toBe('http://worker server 3, request 1');
  expect(notes).toEqual([expect.stringMatching(/restarted/)]);
});

it('answers code that cannot be served with what is wrong with it', async () => {
  const { ask, files, places } = open();
  files.value = { 'app.ts': 'export const = 1;' };
  expect(await ask()).toMatch(/not valid TypeScript/);
  expect(places.worker.started).toEqual([]);
});
