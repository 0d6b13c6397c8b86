import type { Step, LinkState, Message, Participant } from './trace.ts';

const names: Record<Participant, string> = {
  first: 'Visitor 1',
  a: 'App A',
  store: 'the store',
  b: 'App B',
  second: 'Visitor 2',
};

/** A message's sender and recipient, as a text alternative to its arrow. */
export const directionOf = ({ from, to }: Message): string =>
  from === to ? `${names[from]}: ` : `${names[from]} to ${names[to]}: `;

const shortUrl = (url: string | null): string => url?.replace('https://example.com', '…') ?? 'nothing';

const times = (count: number): string => (count === 1 ? 'once' : `${count} times`);

const faultsOf = ({ code, wanted, leadsTo, visits, clicks, faults }: LinkState): string[] =>
  faults.map((fault) => {
    if (fault === 'overwritten' || fault === 'not as it was given')
      return `/${code} should lead to ${shortUrl(wanted)}, and leads to ${shortUrl(leadsTo)}`;
    if (/visits?/.test(fault))
      return `/${code} was visited ${times(visits)}, and counted ${times(clicks ?? 0)}`;
    return `/${code}: ${fault}`;
  });

/** The faults of the links after a step, newest link first, followed by the faults of its messages. */
export function faultsAfter({ messages, links }: Step): string[] {
  const messageFaults = messages.flatMap(({ fault, text }) =>
    fault === undefined ? [] : [`${fault} (${text})`],
  );
  return [...new Set([...[...links].reverse().flatMap(faultsOf), ...messageFaults])];
}

/** Summarises a completed step in a sentence or two. */
export function summaryOf(step: Step): string {
  const faults = faultsAfter(step);
  // One fault is enough: the others are marked where they occur.
  if (faults.length > 0) return `Wrong: ${faults[0]}.`;
  const { messages, move, made } = step;
  const calls = messages.filter(({ to, from }) => to === 'store' && from !== 'store').length;
  const callSummary = `The store was asked ${times(calls)}`;
  const taken = messages.filter(({ from, text }) => from === 'store' && text === 'false').length;
  if (move.do === 'wait') return 'What the instances have in their caches is too old now.';
  if (move.do === 'until-taken') return describeCollision(made ?? 0, taken);
  if (move.do === 'both-alias')
    return `${callSummary}. One of the two got the alias; the other was told that it is taken.`;
  if (taken > 0) return `${callSummary}. A code was taken, and another was drawn: both links are there.`;
  const isStale = messages.some(({ text }) => text.includes('late'));
  if (isStale)
    return `${callSummary}. B’s cache does not know of the change at A yet. In five seconds it will.`;
  return `${callSummary}. Nothing was lost.`;
}

const describeCollision = (made: number, taken: number): string =>
  taken > 0
    ? `${made.toLocaleString('en')} links are made; for the last of them a code came up that was taken, and it drew again.`
    : `${made.toLocaleString('en')} links are made, and the store never said that a code was taken.`;
