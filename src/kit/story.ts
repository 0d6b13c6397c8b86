import { isKeyLine, StoryLog, type StorySize } from './story-log.ts';
import { print } from './print.ts';
import { failOnUnhandledRejection } from './promises.ts';
import { formatCall, logCall, watch } from './watch.ts';

const { apply, construct, defineProperty, isExtensible } = Reflect;
const { hasOwn } = Object;

/** What a test's body tells its story with. */
export interface Story {
  /** Adds a line. */
  say: (line: string) => void;
  /**
   * A stand-in for `target`: each call and read made through it becomes a line with its result. `opening` is
   * a line that introduces it.
   */
  watch: <T extends object>(name: string, target: T, opening?: string) => T;
  /** `new Class(...args)` as the first line, and the watched instance. Throws what the constructor throws. */
  create: <A extends unknown[], T extends object>(
    name: string,
    Class: new (...args: A) => T,
    ...args: A
  ) => T;
  /** A function to hand out: each call becomes a line, and its arguments an item of the array beside it. */
  spy: <A extends unknown[], R = void>(name: string, body?: (...args: A) => R) => [(...args: A) => R, A[]];
}

const create: (log: StoryLog) => Story['create'] =
  (log) =>
  (name, Class, ...args) => {
    if (typeof Class !== 'function') throw new TypeError(`the class for ${name} is missing: is it exported?`);
    const text = `const ${name} = new ${formatCall(Class.name, args)}`;
    return watch(
      log,
      name,
      logCall(
        log,
        text,
        () => false,
        () => construct(Class, args),
      ),
    );
  };

const spy: (log: StoryLog) => Story['spy'] = (log) => (name, body) => {
  const calls: Parameters<NonNullable<typeof body>>[] = [];
  const spied = (...args: Parameters<NonNullable<typeof body>>) => {
    calls.push(args);
    const showResult = (result: unknown) => result !== undefined;
    return logCall(
      log,
      formatCall(name, args),
      showResult,
      () => body && apply(body, undefined, args),
    ) as never;
  };
  return [Object.defineProperty(spied, 'name', { value: name }), calls];
};

/** The storyteller that writes into `log`. */
export const createStory = (log: StoryLog): Story => ({
  say: (line) => void log.add(line, isKeyLine(line)),
  watch: (name, target, opening) => {
    if (opening !== undefined) log.add(opening);
    return watch(log, name, target);
  },
  create: create(log),
  spy: spy(log),
});

const isObject = (value: unknown): value is object =>
  (typeof value === 'object' && value !== null) || typeof value === 'function';

const attach = (error: object, key: string, value: unknown): void => {
  if (hasOwn(error, key) || !isExtensible(error)) return;
  defineProperty(error, key, { value, enumerable: true, configurable: true, writable: true });
};

/**
 * The same error with `story`, `why` and whatever `more` holds as properties of its own; what is no object is
 * wrapped in an Error.
 */
export const withStory = (
  thrown: unknown,
  story: string[],
  why: string,
  extra: Readonly<Record<string, unknown>> = {},
): object => {
  const error = isObject(thrown) ? thrown : new Error(`threw ${print(thrown)}, which is not an Error`);
  try {
    for (const [key, value] of Object.entries({ story, why, ...extra })) attach(error, key, value);
  } catch {
    // A hostile error (a Proxy that throws) goes out as it came: it fails the test all the same.
  }
  return error;
};

/**
 * A test's body that tells a story: if it throws, the error carries what was done (`story: string[]`) and
 * why it matters (`why`). A rejected promise that nobody handles fails it too. Works under any runner:
 * `it('…', story('…', (s) => { … }))`. `size` says how many lines of a long story are told.
 */
export const story =
  (why: string, body: (s: Story) => void | Promise<void>, size?: StorySize) => async (): Promise<void> => {
    const log = new StoryLog(size);
    try {
      await failOnUnhandledRejection(() => body(createStory(log)));
    } catch (error) {
      throw withStory(error, log.lines(), why);
    }
  };
