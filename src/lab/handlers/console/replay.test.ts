import { describe, expect, onTestFinished, test, vi } from 'vitest';
import type { Parts } from '../../challenge/schema.ts';
import type { Code } from '../handler-run.ts';
import { configOf, resultOf, type Setup } from '../handlers-fixture.ts';
import { loopTag, type Action, type ConsoleReplay } from './actions.ts';
import type { InputType } from './input-type.ts';
import { replayActions } from './replay.ts';

const dayMs = 86_400_000;
const withNotes = { tables: { notes: { columns: { id: 'string', text: 'string' }, partitionKey: ['id'] } } };

function replay(parts: Parts, handlers: Setup['handlers'], actions: Action[]): Promise<ConsoleReplay> {
  const setup: Setup = { parts, handlers, workload: () => ({ arrivals: {} }) };
  return resultOf(replayActions({ ...configOf(setup), actions }, setup as Code)) as Promise<ConsoleReplay>;
}

const send = (operation: string, input: object = {}): Action => ({ operation, input: JSON.stringify(input) });
const write = send('write', { text: 'a' });
const read = send('read', { id: '{{write}}' });
const outputsOf = ({ outcomes }: ConsoleReplay) => outcomes.map(({ response }) => response?.output);

const notes: Setup['handlers'] = ({ crypto, console }) => ({
  async write({ text }, { db }) {
    const id = crypto.randomUUID();
    await db.notes.put({ id, text }, { ttlMs: dayMs });
    if (text === 'bug') throw new TypeError('a bug');
    console.log('stored', text);
    return id;
  },
  read: async ({ id }, { db }) => (await db.notes.get({ id }))?.text ?? null,
});

test('a request uses an earlier result, has only its own steps, and finds nothing after the TTL', async () => {
  const end = await replay({ db: withNotes }, notes, [write, read, { advanceMs: dayMs }, read]);
  expect(outputsOf(end).slice(1)).toEqual(['"a"', undefined, 'null']);
  const steps = end.outcomes.map(({ story }) =>
    story?.steps.flatMap((step) => step.log ?? step.component ?? []),
  );
  expect(steps).toEqual([['db', 'stored a'], ['db'], [], ['db']]);
  expect(end.outcomes[0]?.response?.path).toEqual(['users', 'api']);
  expect(end.listings).toMatchObject([{ name: 'db.notes', total: 0 }]);
});

test('a call fails before it applies, or loses its response, and the next request is spared', async () => {
  const { outcomes } = await replay({ db: withNotes }, notes, [write]);
  const results = [];
  for (const fault of outcomes[0]?.faults ?? []) {
    const end = await replay({ db: withNotes }, notes, [{ ...write, fault }, write]);
    results.push([fault.kind, end.outcomes.map(({ response }) => response?.ok), end.listings[0]?.total]);
  }
  expect(results).toEqual([
    ['error', [false, true], 1],
    ['lost-response', [false, true], 2],
  ]);
});

test('a slow or failed request shows where its time went, and a quick one does not', async () => {
  const handlers: Setup['handlers'] = ({ setTimeout }) => ({
    async read({ ms }, { db }) {
      await db.notes.get({ id: 'a' });
      await new Promise((resolve) => setTimeout(resolve, ms));
    },
  });
  const fault = { kind: 'error', handler: 'read', call: 'db.notes.get', occurrence: 1 } as const;
  const actions = [send('read', { ms: 10 }), send('read', { ms: 1_200 }), { ...send('read'), fault }];
  const { outcomes } = await replay({ db: withNotes }, handlers, actions);
  const [quick, slow, failed] = outcomes.map(({ response }) => response);
  expect(quick).toMatchObject({ ok: true, time: undefined });
  expect(slow?.time?.ms).toBeCloseTo(slow?.ms ?? NaN);
  expect(slow?.time?.parts.find(({ ms }) => ms > 900)?.spans).toMatchObject([{ activity: 'timer' }]);
  expect(failed?.time?.ms).toBeCloseTo(failed?.ms ?? NaN);
  expect(failed?.time?.parts.find(({ call }) => call === fault.call)?.ms).toBeCloseTo(1);
});

test('a transaction whose response is lost has committed', async () => {
  const handlers: Setup['handlers'] = () => ({
    write: (_, { db }) =>
      db.transaction(async (tx: typeof db) => {
        await tx.notes.get({ id: 'a' });
        await tx.notes.put({ id: 'a', text: '' });
      }),
  });
  const { outcomes } = await replay({ db: withNotes }, handlers, [write]);
  const fault = outcomes[0]?.faults.find(({ kind }) => kind === 'lost-response');
  const end = await replay({ db: withNotes }, handlers, [{ ...write, fault }]);
  expect(end).toMatchObject({ outcomes: [{ response: { ok: false } }], listings: [{ total: 1 }] });
});

test.each<[Action, string]>([
  [send('write', { text: 'bug' }), 'a bug'],
  [send('write', { text: 1 }), 'must be a string'],
  [{ operation: 'write', input: '{ text' }, 'Expected a colon'],
  [send('write', { text: 'x'.repeat(20_000) }), 'too long'],
  [send('write', { text: '{{read}}' }), 'Send that first'],
  [send('write', { text: '{{write.id}}' }), 'has no `id`'],
  [send('write', { PUT: 'elsewhere' }), 'is not from an object store'],
])('mistake %# is explained, and leaves the other requests as they were', async (action, text) => {
  const end = await replay({ db: withNotes }, notes, [write, action, read]);
  expect(end.outcomes[1]?.problem?.text).toContain(text);
  expect(outputsOf(end)[2]).toBe('"a"');
  expect(end.listings[0]?.total).toBe(1);
});

test('a handler that never ends is stopped', async () => {
  const handlers: Setup['handlers'] = () => ({
    read: () => new Promise(() => undefined),
    async write(_, { cache }) {
      for (;;) await cache.get('lock');
    },
  });
  const { outcomes } = await replay({ cache: {} }, handlers, [send('read'), write]);
  for (const { problem } of outcomes) expect(problem?.text).toContain('endless loop');
  expect(outcomes[1]?.story?.steps.length).toBeLessThan(100);
});

describe('a loop that only computes', () => {
  type Handler = (iterate: (line: number) => boolean, wait: () => Promise<unknown>) => unknown;

  /** Each iteration takes 1 ms. */
  function replayLoop(handler: Handler): Promise<ConsoleReplay> {
    let nowMs = 0;
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
    onTestFinished(() => clock.mockRestore());
    const handlers: Setup['handlers'] = (globals) => {
      const iterate = (line: number): boolean => {
        nowMs += 1;
        return Reflect.get(globals, loopTag)(line);
      };
      return { write: async (_, { cache }) => handler(iterate, () => cache.get('key')) };
    };
    return replay({ cache: {} }, handlers, [write]);
  }

  test('is named, and not the loops around it or inside it', async () => {
    const end = await replayLoop((iterate) => {
      while (iterate(1)) while (iterate(2)) for (let count = 0; count < 50; count += 1) iterate(3);
    });
    expect(end).toEqual({ failure: expect.stringContaining('endless loop'), line: 2 });
  });

  test('is reported even if the handler catches the error', async () => {
    const end = await replayLoop((iterate) => {
      try {
        for (;;) iterate(4);
      } catch {
        return null;
      }
    });
    expect(end).toMatchObject({ line: 4 });
  });

  test('gets more time after each call', async () => {
    const end = await replayLoop(async (iterate, wait) => {
      for (let count = 0; iterate(1) && count < 5_000; count += 1) if (count % 800 === 0) await wait();
      return 'done';
    });
    expect(outputsOf(end)).toEqual(['"done"']);
  });
});

test('a day skips most runs of a job and says so, but delivers a delayed message on time', async () => {
  const parts = { cache: {}, queue: { everyMs: 1_000, calls: [{ to: 'cache' }] } };
  const handlers: Setup['handlers'] = () => ({
    write: ({ delayMs }, { queue }) => queue.publish('hello', { delayMs }),
    queue: (messages, { cache }) => cache.increment(messages[0] ?? 'ticks', 1),
  });
  const writes = [dayMs / 2, 4 * dayMs].map((delayMs) => send('write', { delayMs }));
  const { outcomes, listings } = await replay(parts, handlers, [
    ...writes,
    { advanceMs: 10_000 },
    { advanceMs: dayMs },
  ]);
  expect(outcomes[2]?.notes).toContain('`queue` ran 10 times.');
  expect(outcomes.map((each) => each.notes.join().includes('skipped'))).toEqual([false, false, false, true]);
  expect(listings[0]?.rows).toContainEqual(['"hello"', '1']);
  expect(listings[1]?.rows).toEqual([
    ['"hello"', 'due in 3 days'],
    ['"hello"', expect.stringContaining('delivered at 12:00:00.')],
  ]);
});

test('endless background work stops the clock', async () => {
  const handlers: Setup['handlers'] = ({ setTimeout }) => {
    const again = (): void => void setTimeout(again, 100);
    return { write: again };
  };
  const { outcomes, clockMs } = await replay({}, handlers, [write, { advanceMs: dayMs }]);
  expect(outcomes[1]?.notes.join()).toContain('The clock stopped after');
  expect(clockMs).toBeLessThan(dayMs);
});

test('the value of a variable is checked against the API before the handler runs', async () => {
  const inputType: InputType = { kind: 'object', fields: { text: { kind: 'string' } }, required: ['text'] };
  const { outcomes } = await replay({ db: withNotes }, notes, [
    { operation: 'write', input: '{ "text": "{{now}}" }', inputType },
  ]);
  expect(outcomes[0]?.problem).toEqual({ text: expect.stringContaining('`input.text` must be a string') });
});

test('a timestamp reads the same in the data and in a later trace, which shows a read once', async () => {
  const handlers: Setup['handlers'] = () => ({
    write: (input, { cache }) => cache.set('a', input),
    read: (_, { cache }) => cache.get('a'),
  });
  const times = send('write', { to: '{{now + 60001}}', from: '{{now - 5}}', id: '1768478460001' });
  const { outcomes, listings } = await replay({ cache: {} }, handlers, [
    times,
    { advanceMs: 1_000 },
    send('read'),
  ]);
  expect(listings[0]?.rows[0]?.[1]).toBe(
    '{ "to": ‹0:01:00.001›, "from": ‹-0:00:00.005›, "id": "1768478460001" }',
  );
  const step = outcomes[2]?.story?.steps[1];
  expect(step?.result).toContain('to: ‹0:01:00.001›');
  expect(step?.rows).toEqual([]);
});
