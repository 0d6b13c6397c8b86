import { expect, it } from 'vitest';
import { formatTrace } from '../sim/format-trace.ts';
import type { TraceEvent } from '../sim/trace.ts';
import type { StorySize } from './story-log.ts';
import { story, type Story } from './story.ts';

/** Says the events as a suite does: only their text. */
function sayEvents(s: Story, events: TraceEvent[]): void {
  const trace = { schedule: { seed: 1, nodes: ['n1', 'n2'], until: 100 }, events };
  for (const line of formatTrace(trace)) s.say(line.trimStart());
}

const times = (from: number, to: number): number[] => Array.from({ length: to - from }, (_, i) => from + i);
const crash = (at: number): TraceEvent => ({ at, node: 'n1', kind: 'crash', lost: 0 });
const sync = (at: number): TraceEvent => ({ at, node: 'n1', kind: 'sync' });

class Counter {
  #count = 0;
  get count() {
    return this.#count;
  }
  add(by: number): this {
    this.#count += by;
    this.touch();
    return this;
  }
  touch() {}
  getLast() {
    return undefined;
  }
  fail() {
    throw new RangeError('broken');
  }
  later(value: unknown) {
    return Promise.resolve(value);
  }
}

const failing = async (body: (s: Story) => void | Promise<void>, size?: StorySize) => {
  const error = await story('Because.', body, size)().then(
    () => undefined,
    (thrown: unknown) => thrown,
  );
  return error as Error & { story: string[]; why: string };
};

it('rethrows the same error with the story and the reason', async () => {
  const original = new Error('expected 1 to be 2');
  const error = await failing((s) => {
    s.say('the clock moves to 1000 ms');
    throw original;
  });
  expect(error).toBe(original);
  expect({ ...error }).toEqual({
    story: ['the clock moves to 1000 ms'],
    storyKinds: ['step'],
    why: 'Because.',
  });
});

it('resolves when the body passes', async () => {
  await expect(story('Because.', (s) => s.say('a line'))()).resolves.toBeUndefined();
});

it('never overwrites a property of the error, and wraps a thrown primitive', async () => {
  const own = Object.assign(new Error('x'), { story: 'mine' });
  expect((await failing(() => Promise.reject(own))).story).toBe('mine');
  const wrapped = await failing(() => {
    throw 'text';
  });
  expect(wrapped).toMatchObject({ message: "threw 'text', which is not an Error", why: 'Because.' });
});

it('rethrows a frozen or hostile error unchanged', async () => {
  const frozen = Object.freeze(new Error('frozen'));
  expect(await failing(() => Promise.reject(frozen))).toBe(frozen);
  const hostile = new Proxy(new Error('x'), {
    defineProperty: () => {
      throw new Error('trap');
    },
  });
  expect(await failing(() => Promise.reject(hostile))).toBe(hostile);
});

it('logs calls made through a watched object, but not its internal calls', async () => {
  const error = await failing((s) => {
    const counter = s.create('counter', Counter);
    expect(counter.add(2).add(3)).toBe(counter);
    expect(counter.count).toBe(5);
    counter.getLast();
    expect(() => counter.fail()).toThrow('broken');
    throw new Error('end');
  });
  expect(error.message).toBe('end');
  expect(error.story).toEqual([
    'const counter = new Counter()',
    'counter.add(2)',
    'counter.add(3)',
    'counter.count → 5',
    'counter.getLast() → undefined',
    'counter.fail() threw RangeError: broken',
  ]);
});

it('returns the real properties of a frozen object, as a Proxy must', async () => {
  const error = await failing((s) => {
    const fixed = s.watch('fixed', Object.freeze({ answer: () => 42 }));
    throw new Error(String(fixed.answer()));
  });
  expect(error.message).toBe('42');
});

it('completes the line of a promise when it settles', async () => {
  const error = await failing(async (s) => {
    const counter = s.watch('counter', new Counter(), 'a counter');
    await counter.later(7);
    await counter.later(undefined);
    void counter.later(new Promise(() => {}));
    throw new Error('end');
  });
  expect(error.story).toEqual([
    'a counter',
    'counter.later(7) → a promise of 7',
    'counter.later(undefined)',
    'counter.later(a promise) → a promise, pending',
  ]);
});

it('indents nested calls, and records the arguments of a spy', async () => {
  const error = await failing((s) => {
    const [onAdd, calls] = s.spy('onAdd', (n: number) => n * 2);
    const adder = s.watch('adder', { add: (n: number) => void onAdd(n) });
    adder.add(3);
    expect(calls).toEqual([[3]]);
    throw new Error('end');
  });
  expect(error.story).toEqual(['adder.add(3)', '  onAdd(3) → 6']);
});

it('keeps the beginning and the end of a long story', async () => {
  const error = await failing((s) => {
    for (let i = 0; i < 1_223; i++) s.say(`step ${i}`);
    throw new Error('end');
  });
  expect(error.story).toHaveLength(4 + 1 + 15);
  expect(error.story.slice(3, 6)).toEqual(['step 3', '… 1,204 more steps …', 'step 1208']);
});

it('reports a missing class clearly', async () => {
  const missing = undefined as unknown as typeof Counter;
  expect((await failing((s) => void s.create('counter', missing))).message).toBe(
    'the class for counter is missing: is it exported?',
  );
});

it('truncates a long story to the requested size', async () => {
  const { story: lines } = await failing(
    (s) => {
      for (let line = 1; line <= 9; line++) s.say(`line ${line}`);
      throw new Error('told');
    },
    { first: 1, last: 2 },
  );
  expect(lines).toEqual(['line 1', '… 6 more steps …', 'line 8', 'line 9']);
});

it('keeps the crashes in the middle of a long story, and the call that encloses its end', async () => {
  const { story: lines } = await failing(
    (s) => {
      s.say('n1, n2');
      sayEvents(
        s,
        times(0, 30).map((at) => (at % 10 === 7 ? crash(at) : sync(at))),
      );
      const [onEvict] = s.spy('onEvict');
      const cache = s.watch('cache', { clear: () => [1, 2, 3, 4].forEach(() => void onEvict()) });
      cache.clear();
      throw new Error('told');
    },
    { first: 1, last: 2 },
  );
  expect(lines).toEqual([
    'n1, n2',
    '… 7 more steps …',
    '7 ms  n1 crashes',
    '… 9 more steps …',
    '17 ms  n1 crashes',
    '… 9 more steps …',
    '27 ms  n1 crashes',
    '… 2 more steps …',
    'cache.clear()',
    '… 2 more steps …',
    '  onEvict()',
    '  onEvict()',
  ]);
});

it('keeps only the latest key lines, and limits the indentation of deep recursion', async () => {
  const { story: lines } = await failing(
    (s) => {
      sayEvents(s, times(0, 100).map(crash));
      const deep = s.watch('deep', { call: (n: number): unknown => n > 0 && deep.call(n - 1) });
      deep.call(20);
      throw new Error('told');
    },
    { first: 0, last: 1 },
  );
  expect(lines.slice(0, 2)).toEqual(['… 88 more steps …', '88 ms  n1 crashes']);
  expect(lines.at(-1)).toBe(`${'  '.repeat(6)}deep.call(0) → false`);
});

it('keeps the clients’ steps and those that the headline names, and omits repeated heartbeats', async () => {
  const { story: lines } = await failing(
    (s) => {
      for (const at of times(0, 40))
        sayEvents(s, [{ at, node: 'n1', kind: 'request', number: at, request: 'put' }, sync(at)]);
      for (const at of times(40, 80))
        sayEvents(s, [{ at, node: 'n1', kind: 'send', to: 'n2', message: 'heartbeat' }]);
      throw new Error('The write at 12 ms is missing.');
    },
    { first: 0, last: 30 },
  );
  const timesOf = (text: string) => lines.filter((line) => line.includes(text)).map((line) => parseInt(line));
  const latest = Array.from({ length: 16 }, (_, index) => 24 + index);
  expect(timesOf('request')).toEqual([0, 1, 2, 3, 12, ...latest]);
  expect(timesOf('heartbeat')).toEqual([50, 72, 73, 74, 75, 76, 77, 78, 79]);
});
