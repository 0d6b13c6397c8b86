/** Records the test doubles around the learner's code: their state, and the calls to them. */
import type { Entry, ObjectState, RecordedStep } from '../../../domain/steps/recording.ts';
import { plural, truncate } from '../../../domain/text.ts';
import type { ShownCall } from '../../../kit/show.ts';
import type { EnvironmentListener } from '../../../kit/step-hooks.ts';
import { testCase, type TestCase } from '../../../kit/test-case.ts';
import { inLanguage, wording } from '../../../kit/wording.ts';
import type { ProtocolEffect } from '../../programs/protocol.ts';
import { guarded } from '../javascript/guard.ts';
import { summarise } from '../javascript/heap.ts';
import { snapshotLimits } from '../language.ts';
import type { CallLog, Line } from '../step-log.ts';
import { nodeState } from './node-state.ts';

/** The calls into the learner's code. One that is not recorded has no log. */
interface Calls {
  running: { log: CallLog | undefined } | undefined;
  /** The call of the current case that began last. */
  readonly latest: { log: CallLog | undefined; isHandling: boolean } | undefined;
}

interface Double {
  name: string;
  read: () => unknown;
}

/** References from here on cannot collide with those of a language's tracer. */
const firstRef = 1_000_000_000;
/** A test that creates a clock in each round of a loop shows only the latest ones, the newest first. */
const maxNamesakes = 2;

/** How a story writes the calls of Python's special methods. */
const pythonOperators = new Map([
  ['__len__', /^len\(/],
  ['__contains__', / in \w+$/],
]);

const notShown: ShownCall = { returned: () => undefined, threw: () => undefined };

function textOf(value: unknown): string {
  if (!wording.python) return summarise(value);
  return truncate(wording.python.wholeValue(value, Infinity), snapshotLimits.text);
}

function callText(name: string, args: readonly unknown[]): string {
  const callee = wording.python?.call(name) ?? name;
  return `${callee}(${args.map(textOf).join(', ')})`;
}

export class Environment implements EnvironmentListener {
  readonly #calls: Calls;
  /** Each case's doubles, by the name that they asked for. */
  readonly #doubles = new WeakMap<TestCase, Map<string, Double[]>>();
  readonly #refs = new Map<string, number>();
  /** The large maps, which are read again only after the test's code has run. */
  readonly #largeMaps = new Map<string, ObjectState>();
  #storyDepth = 0;
  /** The story's latest call, unless a function of the learner's has turned out to be its callee. */
  #storyCall: { line: Line; text: string; hasEnded?: boolean } | undefined;
  #latestCall: Parameters<typeof callText> | undefined;

  constructor(calls: Calls) {
    this.#calls = calls;
  }

  addState(name: string, read: () => unknown): string {
    const doubles = this.#doubles.get(testCase.current) ?? new Map<string, Double[]>();
    const namesakes = doubles.get(name) ?? [];
    const numbered = namesakes.length === 0 ? name : `${name}${namesakes.length + 1}`;
    // A suite may use the plain name for any of them, so the first must not keep it.
    const [first] = namesakes;
    if (first) first.name = `${name}1`;
    namesakes.push({ name: numbered, read });
    doubles.set(name, namesakes);
    this.#doubles.set(testCase.current, doubles);
    return numbered;
  }

  addCall(name: string, args: readonly unknown[]): ShownCall {
    this.invalidate();
    this.#latestCall = [name, args];
    const { running, latest } = this.#calls;
    // A story lists its own calls, and those of scripted nodes are in the replay.
    const isTestAction = !running && this.#storyDepth === 0 && !testCase.current.simulation;
    const log = isTestAction ? latest?.log : running?.log;
    if (!log) return notShown;
    const line = { text: callText(name, args) };
    if (isTestAction) log.addTestAction(line);
    else log.addOutgoing(line);
    return {
      returned: (value) => {
        line.text += ` → ${textOf(value)}`;
      },
      threw: (error) => {
        line.text += ` ${inLanguage('threw', 'raised')} ${wording.python?.value(error) ?? summarise(error)}`;
      },
    };
  }

  addCrash(): void {
    const { latest } = this.#calls;
    if (latest?.log && latest.isHandling && this.#latestCall)
      latest.log.call.crashedAfter = callText(...this.#latestCall);
  }

  addNodeCrash(node: string, lostWrites: number): void {
    const loss = lostWrites > 0 ? `, which loses ${plural(lostWrites, 'unsynced write')}` : '';
    this.#calls.latest?.log?.addTestAction({ text: `crashes ${node}${loss}` });
  }

  beginStoryCall(line: Line): void {
    this.invalidate();
    this.#storyDepth += 1;
    const { running } = this.#calls;
    if (running) running.log?.addOutgoing(line);
    else this.#storyCall = { line, text: line.text };
  }

  endStoryCall(): void {
    this.#storyDepth -= 1;
    if (!this.#storyCall || this.#storyCall.hasEnded || this.#calls.running) return;
    this.#calls.latest?.log?.addTestAction(this.#storyCall.line);
    this.#storyCall.hasEnded = true;
  }

  /** The text of the story's latest call, if it is about this function. It may be about a helper of the test instead. */
  takeStoryText(name: string): string | undefined {
    const text = this.#storyCall?.text;
    const callee = text?.split('(', 1)[0]?.split(/[ .]/).at(-1);
    const isAboutIt = pythonOperators.get(name)?.test(text ?? '') ?? callee === name;
    // A generator starts after the story's call has ended, but before any other function.
    if (isAboutIt || this.#storyCall?.hasEnded) this.#storyCall = undefined;
    return isAboutIt ? text : undefined;
  }

  /** Says that the test's code has run, and may have changed a double. */
  invalidate(): void {
    if (this.#largeMaps.size > 0) this.#largeMaps.clear();
  }

  /** The state of the doubles, and the objects that it refers to. */
  read(pending: readonly ProtocolEffect[] = []): Pick<RecordedStep, 'environment' | 'objects'> {
    const node = testCase.current.simulation?.sim.handling?.process.id;
    const objects: RecordedStep['objects'] = {};
    const environment = this.#shownDoubles(pending).map(({ name, read }): Entry => {
      const state = this.#largeMaps.get(name) ?? guarded(() => stateOf(read()), '(not recorded)');
      if (typeof state === 'string') return [name, state];
      if (state.omitted && node === undefined) this.#largeMaps.set(name, state);
      const ref = this.#refOf(`${node} ${name}`);
      objects[ref] = state;
      return [name, { ref }];
    });
    return { environment: environment.length > 0 ? environment : undefined, objects };
  }

  #shownDoubles(pending: readonly ProtocolEffect[]): Double[] {
    const sim = testCase.current.simulation?.sim;
    const ofNode = Object.entries(sim ? nodeState(sim, pending) : {});
    const groups = [...(this.#doubles.get(testCase.current)?.values() ?? [])];
    return [
      ...ofNode.map(([name, value]) => ({ name, read: () => value })),
      ...groups.flatMap((namesakes) => namesakes.slice(-maxNamesakes).reverse()),
    ];
  }

  #refOf(key: string): number {
    const ref = this.#refs.get(key) ?? firstRef + this.#refs.size;
    this.#refs.set(key, ref);
    return ref;
  }
}

/** A map's newest entries as text, or any other value as text. */
function stateOf(value: unknown): ObjectState | string {
  if (!(value instanceof Map)) return textOf(value);
  const newest = [...value].slice(-snapshotLimits.entries);
  const entries = newest.map(([key, item]): Entry => [textOf(key), textOf(item)]);
  return { kind: 'map', name: '', entries, omitted: value.size - entries.length || undefined };
}
