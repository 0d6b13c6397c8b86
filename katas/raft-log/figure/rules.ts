import { isRecord } from '../../../src/figures/timeline/checks.ts';
import type { Alarm } from '../../../src/figures/cluster/played.ts';
import type { PlainData } from '../../../src/kit/sim/plain.ts';
import type { Trace, TraceEvent } from '../../../src/kit/sim/trace.ts';
import { lastOf, seenLog, termAt, type SeenLog } from './seen.ts';

/**
 * A stateful check. It is called with every event of a run in order, and returns the violation that the event
 * reveals.
 */
export type Rule = (event: TraceEvent) => Omit<Alarm, 'at'> | undefined;

/** The node and log of a state event. */
const changedIn = (event: TraceEvent): [node: string, seen: SeenLog] | undefined => {
  const seen = event.kind === 'state' ? seenLog(event.state) : undefined;
  return seen && event.node !== undefined ? [event.node, seen] : undefined;
};

/** A committed entry never changes on any node, and every later leader has it (leader completeness). */
export const staysCommitted = (): Rule => {
  const committed = new Map<
    number,
    { readonly term: number; readonly seenIn: number; readonly by: string }
  >();
  return (event) => {
    const [node, seen] = changedIn(event) ?? [];
    if (node === undefined || !seen) return undefined;
    for (const [index, { term, seenIn, by }] of committed) {
      const own = termAt(seen, index);
      if (own === term || index <= seen.snapshot) continue;
      const has = own === undefined ? 'no such entry' : `one of term ${own} in its place`;
      const leads = seen.role === 'leader' && seen.term > seenIn;
      if (!leads && index > seen.commit) continue;
      const message = `${by} has committed entry ${index} of term ${term}, and ${node}${leads ? ', which leads now,' : ''} has ${has}. A client was told that it holds.`;
      return { message, nodes: [by, node] };
    }
    for (let index = seen.snapshot + 1; index <= seen.commit; index++) {
      const term = termAt(seen, index);
      if (term !== undefined && !committed.has(index))
        committed.set(index, { term, seenIn: seen.term, by: node });
    }
    return undefined;
  };
};

const answerIn = (event: TraceEvent): Readonly<Record<string, PlainData>> | undefined =>
  event.kind === 'send' && isRecord(event.message) && event.message['type'] === 'append-reply'
    ? (event.message as Readonly<Record<string, PlainData>>)
    : undefined;

/** A leader commits only an entry of its own term that a majority has acknowledged in that term. */
export const majorityHasIt = ({ schedule: { nodes } }: Trace): Rule => {
  const confirmed = new Map<string, number>();
  const before = new Map<string, SeenLog>();
  return (event) => {
    const answer = answerIn(event);
    if (answer?.['success'] === true && event.kind === 'send') {
      const key = `${event.node} to ${event.to} in ${String(answer['term'])}`;
      confirmed.set(key, Math.max(confirmed.get(key) ?? 0, Number(answer['index'])));
    }
    const [node, seen] = changedIn(event) ?? [];
    if (node === undefined || !seen) return undefined;
    const last = before.get(node);
    before.set(node, seen);
    const { role, term, commit } = seen;
    if (role !== 'leader' || last?.role !== 'leader' || last.term !== term || commit <= last.commit)
      return undefined;
    const have = nodes.filter(
      (other) => other === node || (confirmed.get(`${other} to ${node} in ${term}`) ?? 0) >= commit,
    );
    if (2 * have.length <= nodes.length) {
      const message = `${node} takes entry ${commit} for committed, and ${have.length} of ${nodes.length} have confirmed it. The others can elect a leader that lacks it.`;
      return { message, nodes: [node] };
    }
    const own = termAt(seen, commit) ?? term;
    if (own === term) return undefined;
    const message = `${node} commits entry ${commit} of term ${own} by itself, though it leads in term ${term}. A leader of a term between can still replace it.`;
    return { message, nodes: [node] };
  };
};

/** The client writes 1, 2, 3 … Once a write is acknowledged, no later read returns a lower value. */
export const readsWhatWasWritten = (): Rule => {
  const asked = new Map<
    number,
    { readonly request: Readonly<Record<string, unknown>>; readonly from: number }
  >();
  let written = 0;
  return (event) => {
    if (event.kind === 'request' && isRecord(event.request))
      asked.set(event.number, { request: event.request, from: written });
    if (event.kind !== 'reply' || !isRecord(event.result) || event.result['ok'] !== true) return undefined;
    const { request, from } = asked.get(event.number) ?? { request: {}, from: 0 };
    const value = Number(event.result['value']);
    if (request['op'] === 'write') written = Math.max(written, Number(request['value']));
    if (request['op'] !== 'read' || value >= from) return undefined;
    const message = `${event.node} answers a read with ${value}, though ${from} was written before it was asked. It does not know that it is behind.`;
    return { message, nodes: [event.node] };
  };
};

/** The commit index never exceeds the last index of the log. */
export const hasWhatItCommits = (): Rule => (event) => {
  const [node, seen] = changedIn(event) ?? [];
  if (node === undefined || !seen || seen.commit <= lastOf(seen)) return undefined;
  const message = `${node} takes entry ${seen.commit} for committed, and its log ends with ${lastOf(seen)}.`;
  return { message, nodes: [node] };
};
