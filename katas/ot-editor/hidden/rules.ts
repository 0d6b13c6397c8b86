/** Invariants of a simulated run. Every inserted character is unique, so they do not need the code under test. */
import {
  allOf,
  convergence,
  print,
  quietAt,
  statesAt,
  type RunCheck,
  type Run,
  type StateChange,
} from 'lockstep/kit';
import { START, type Edit, type Seen } from './cluster';

/** The time allowed for convergence after the last fault and edit, in ms of virtual time. */
export const CALM = 800;

/** Every observed state, in time order. */
const observations = ({ history }: Run): { at: number; node: string; seen: Seen; change: StateChange }[] =>
  history.map((change) => ({
    at: change.at,
    node: change.node,
    seen: change.state as unknown as Seen,
    change,
  }));

/** The initial text and the insert of each edit. */
const writesOf = ({ operations }: Run): string[] => [
  START,
  ...operations.map(({ request }) => (request as unknown as Edit).write),
];

/** Every character that was deleted during the run. */
const erasedIn = ({ history }: Run): ReadonlySet<string> => {
  const last = new Map(history.map(({ node, state }) => [node, state as unknown as Seen]));
  return new Set([...last.values()].flatMap(({ erased = '' }) => [...erased]));
};

/** `receive` must return the operation that it applied. */
const returnsAppliedOperation: RunCheck = (run) => {
  const offender = observations(run).find(({ seen }) => seen.shown !== undefined);
  return (
    offender && {
      rule: 'what receive returns',
      at: offender.at,
      culprit: offender.change,
      message: `${offender.node} has a text that differs from the result of its edits and the operations that receive returned`,
      expected: offender.seen.shown as string,
      received: offender.seen.text,
    }
  );
};

const oneInFlight: RunCheck = (run) => {
  const offender = observations(run).find(({ seen }) => seen.overtook);
  return (
    offender && {
      rule: 'one in flight',
      at: offender.at,
      culprit: offender.change,
      message: `${offender.node} sent an operation before the one in flight was acknowledged`,
      expected: 'one operation in flight',
      received: 'two',
    }
  );
};

/** A client without pending edits has the server's text for its revision. */
const followsTheServer: RunCheck = (run) => {
  const revisions = new Map<number, string>();
  for (const { node, seen } of observations(run))
    if (node === 'server') revisions.set(seen.revision, seen.text);
  const offender = observations(run).find(
    ({ seen }) => seen.settled && seen.text !== revisions.get(seen.revision),
  );
  if (!offender) return undefined;
  const { revision, text } = offender.seen;
  return {
    rule: 'one text for each revision',
    at: offender.at,
    culprit: offender.change,
    message: `${offender.node} has no pending edits at revision ${revision}, but its text differs from the server’s`,
    expected: revisions.get(revision) ?? 'a text',
    received: text,
  };
};

/** The insert that each character came from, and its index in it. */
const originsOf = (run: Run): ReadonlyMap<string, readonly [write: string, place: number]> => {
  return new Map(
    writesOf(run).flatMap((write) => [...write].map((char, place) => [char, [write, place]] as const)),
  );
};

/** Describes an unknown, duplicated or out-of-order character. */
const flawOf = (text: string, origins: ReturnType<typeof originsOf>): string | undefined => {
  const reached = new Map<string, number>();
  const seen = new Set<string>();
  for (const char of text) {
    const origin = origins.get(char);
    if (!origin) return `${print(char)}, which nobody wrote`;
    const [write, place] = origin;
    if (seen.has(char)) return `${print(char)} twice`;
    seen.add(char);
    if (place < (reached.get(write) ?? 0)) return `the characters of ${print(write)} out of order`;
    reached.set(write, place);
  }
  return undefined;
};

const keepsCharactersInOrder: RunCheck = (run) => {
  const origins = originsOf(run);
  const known = new Set<string>();
  for (const { at, node, seen, change } of observations(run)) {
    if (known.has(seen.text)) continue;
    known.add(seen.text);
    const flaw = flawOf(seen.text, origins);
    if (flaw !== undefined) {
      const message = `the text of ${node} has ${flaw}`;
      return {
        rule: 'character order',
        at,
        culprit: change,
        message,
        expected: 'each once, as written',
        received: seen.text,
      };
    }
  }
  return undefined;
};

/** The final text has exactly the characters that were inserted and not deleted. */
const losesNothing: RunCheck = (run) => {
  const at = quietAt(run.schedule) + CALM;
  if (run.failure || run.schedule.until < at) return undefined;
  const erased = erasedIn(run);
  const expected = new Set([...writesOf(run).join('')].filter((char) => !erased.has(char)));
  for (const [node, state] of statesAt(run, at)) {
    const { text } = state as unknown as Seen;
    const there = new Set(text);
    const wrong = { rule: 'nothing lost', at, received: text };
    const lost = [...expected].find((char) => !there.has(char));
    const back = [...there].find((char) => !expected.has(char));
    const words = `in the text of ${node}, ${CALM} ms after the last edit and fault`;
    if (lost)
      return {
        ...wrong,
        message: `${print(lost)}, which nobody deleted, is not ${words}`,
        expected: `${lost} in it`,
      };
    if (back)
      return {
        ...wrong,
        message: `${print(back)}, which was deleted, is ${words}`,
        expected: `no ${back} in it`,
      };
  }
  return undefined;
};

export const rules: RunCheck = allOf(
  oneInFlight,
  returnsAppliedOperation,
  followsTheServer,
  keepsCharactersInOrder,
  losesNothing,
  convergence({ within: CALM, pick: (state) => (state as unknown as Seen).text }),
);
