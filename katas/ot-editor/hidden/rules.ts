/**
 * What must hold of a text that many edit, judged from what was seen. None of it uses the functions under test:
 * every character that anybody writes is another one, and is followed by itself.
 */
import { allOf, convergence, print, quietAt, statesAt, type RunCheck, type Run } from 'lockstep/kit';
import { START, type Edit, type Seen } from './cluster';

/** How long after the last fault and the last edit all may take to agree, in ms of virtual time. */
export const CALM = 800;

/** Every look at a node, in order of time. */
const looks = ({ history }: Run): { at: number; node: string; seen: Seen }[] =>
  history.map(({ at, node, state }) => ({ at, node, seen: state as unknown as Seen }));

/** All that was there at the beginning, and all that was written since, edit by edit. */
const writesOf = ({ operations }: Run): string[] => [
  START,
  ...operations.map(({ request }) => (request as unknown as Edit).write),
];

/** All that people had erased by the end. */
const erasedIn = ({ history }: Run): ReadonlySet<string> => {
  const last = new Map(history.map(({ node, state }) => [node, state as unknown as Seen]));
  return new Set([...last.values()].flatMap(({ erased = '' }) => [...erased]));
};

/** An editor on the screen is told by `receive` what happened to the text. */
const tellsWhatItDid: RunCheck = (run) => {
  const odd = looks(run).find(({ seen }) => seen.shown !== undefined);
  return (
    odd && {
      rule: 'what receive returns',
      at: odd.at,
      message: `${odd.node} shows another text than its edits, and what receive returned, add up to`,
      expected: odd.seen.shown as string,
      received: odd.seen.text,
    }
  );
};

const oneInFlight: RunCheck = (run) => {
  const odd = looks(run).find(({ seen }) => seen.overtook);
  return (
    odd && {
      rule: 'one in flight',
      at: odd.at,
      message: `${odd.node} sent an operation before the one in flight was acknowledged`,
      expected: 'one operation in flight',
      received: 'two',
    }
  );
};

/** Who has nothing under way sees the server's text, revision by revision. */
const followsTheServer: RunCheck = (run) => {
  const revisions = new Map<number, string>();
  for (const { node, seen } of looks(run)) if (node === 'server') revisions.set(seen.revision, seen.text);
  const odd = looks(run).find(({ seen }) => seen.settled && seen.text !== revisions.get(seen.revision));
  if (!odd) return undefined;
  const { revision, text } = odd.seen;
  return {
    rule: 'one text for each revision',
    at: odd.at,
    message: `${odd.node} has nothing in flight and nothing waiting at revision ${revision}, but another text than the server had`,
    expected: revisions.get(revision) ?? 'a text',
    received: text,
  };
};

/** Each character's write and its place in that. */
const originsOf = (run: Run): ReadonlyMap<string, readonly [write: string, place: number]> => {
  return new Map(
    writesOf(run).flatMap((write) => [...write].map((char, place) => [char, [write, place]] as const)),
  );
};

/** What is wrong with one text on its own: a character that nobody wrote, or one twice, or a word out of order. */
const flawOf = (text: string, origins: ReturnType<typeof originsOf>): string | undefined => {
  const reached = new Map<string, number>();
  const seen = new Set<string>();
  for (const char of text) {
    const origin = origins.get(char);
    if (!origin) return `${print(char)}, which nobody wrote`;
    const [write, place] = origin;
    if (seen.has(char)) return `${print(char)} twice`;
    seen.add(char);
    if (place < (reached.get(write) ?? 0)) return `the characters of ${print(write)} in another order`;
    reached.set(write, place);
  }
  return undefined;
};

const keepsWordsWhole: RunCheck = (run) => {
  const origins = originsOf(run);
  const known = new Set<string>();
  for (const { at, node, seen } of looks(run)) {
    if (known.has(seen.text)) continue;
    known.add(seen.text);
    const flaw = flawOf(seen.text, origins);
    if (flaw !== undefined) {
      const message = `the text of ${node} has ${flaw}`;
      return {
        rule: 'whole words',
        at,
        message,
        expected: 'each once, as written',
        received: seen.text,
      };
    }
  }
  return undefined;
};

/** In the end there is exactly what was written and not erased. */
const losesNothing: RunCheck = (run) => {
  const at = quietAt(run.schedule) + CALM;
  if (run.failure || run.schedule.until < at) return undefined;
  const erased = erasedIn(run);
  const expected = new Set([...writesOf(run).join('')].filter((char) => !erased.has(char)));
  for (const [node, state] of statesAt(run, at)) {
    const { text } = state as unknown as Seen;
    const [there, wrong] = [new Set(text), { rule: 'nothing lost', at, received: text }];
    const lost = [...expected].find((char) => !there.has(char));
    const back = [...there].find((char) => !expected.has(char));
    const words = `in the text of ${node}, ${CALM} ms after the last edit and fault`;
    if (lost)
      return {
        ...wrong,
        message: `${print(lost)}, which nobody erased, is not ${words}`,
        expected: `${lost} in it`,
      };
    if (back)
      return {
        ...wrong,
        message: `${print(back)}, which was erased, is ${words}`,
        expected: `no ${back} in it`,
      };
  }
  return undefined;
};

export const rules: RunCheck = allOf(
  oneInFlight,
  tellsWhatItDid,
  followsTheServer,
  keepsWordsWhole,
  losesNothing,
  convergence({ within: CALM, pick: (state) => (state as unknown as Seen).text }),
);
