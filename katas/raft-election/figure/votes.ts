import { termOf } from '../../../src/figures/timeline/ballot.ts';
import { isRecord } from '../../../src/figures/timeline/checks.ts';
import type { Trace, TraceEvent } from '../../../src/kit/sim/trace.ts';
import { grantedIn, sendingOf, termIn, type Rule } from './rule.ts';

/** The vote that a message or state reveals. `candidate` is null if the state shows that the node has not voted. */
const voteIn = (event: TraceEvent): { term: number; candidate: string | null } | undefined => {
  if (event.kind === 'send') {
    const [own, given] = [termIn(event.message, 'request-vote'), grantedIn(event.message)];
    if (own !== undefined) return { term: own, candidate: event.node };
    return given === undefined ? undefined : { term: given, candidate: event.to };
  }
  if (event.kind !== 'state' || !isRecord(event.state)) return undefined;
  const [term, candidate] = [termOf(event.state), event.state['votedFor']];
  const isVote = candidate === null || typeof candidate === 'string';
  return term !== undefined && isVote ? { term, candidate } : undefined;
};

/** A node votes once per term and remembers its vote, even across crashes. */
export const oneVote = (): Rule => {
  const votes = new Map<string, string>();
  return (event) => {
    const vote = voteIn(event);
    if (event.node === undefined || !vote) return undefined;
    const { node, at } = event;
    const { term, candidate } = vote;
    const key = `${node} in ${term}`;
    const before = votes.get(key);
    if (before === undefined && candidate !== null) votes.set(key, candidate);
    if (before === undefined || before === candidate) return undefined;
    const whom = (name: string): string => (name === node ? 'itself' : name);
    const message =
      candidate === null
        ? `${node} has forgotten that it voted for ${whom(before)} in term ${term}. It can vote again, and two leaders can win.`
        : `${node} votes twice in term ${term}: for ${whom(before)} and, at ${at} ms, for ${whom(candidate)}. Two leaders can win.`;
    return { message, nodes: [node] };
  };
};

/**
 * A node that has not voted grants its vote to the first candidate of the term, since all logs in this figure
 * are equal.
 */
export const noVoteKept = (trace: Trace): Rule => {
  const votes = new Map<string, string>();
  const asked = new Map<string, number>();
  return (event) => {
    if (event.node === undefined) return undefined;
    const { node } = event;
    const request = termIn(sendingOf(trace, event)?.message, 'request-vote');
    if (request !== undefined) asked.set(node, request);
    const vote = voteIn(event);
    if (vote?.candidate) votes.set(`${node} in ${vote.term}`, vote.candidate);
    const term = event.kind === 'send' && !vote ? termIn(event.message, 'vote') : undefined;
    if (event.kind !== 'send' || term === undefined || term !== asked.get(node)) return undefined;
    const given = votes.get(`${node} in ${term}`);
    if (given !== undefined && given !== event.to) return undefined;
    const message = `${node} refuses ${event.to} its vote in term ${term}, though it has given it to nobody else. Without votes nobody can lead.`;
    return { message, nodes: [node] };
  };
};
