import type { Alarm } from '../../../src/figures/cluster/played.ts';
import type { Trace } from '../../../src/kit/sim/trace.ts';
import { fieldOf, inWords, isOk, textsOf } from './seen.ts';

/** The history so far. Both lists hold requests. */
interface Past {
  readonly begun: unknown[];
  readonly confirmed: unknown[];
  /** Every value that each node has ever stored. */
  readonly stored: Map<string, Set<string>>;
}

const putBy = (writes: readonly unknown[]): string[] =>
  writes.map((write) => fieldOf(write, 'value')).filter((value) => typeof value === 'string');
const replacedBy = (writes: readonly unknown[]): string[] => writes.flatMap((write) => textsOf(write, 'saw'));

function noteStored({ stored }: Past, node: string, values: readonly string[]): void {
  stored.set(node, new Set([...(stored.get(node) ?? []), ...values]));
}

function judgeWrite(coordinator: string, request: unknown, { begun, stored }: Past): string | undefined {
  const [value] = putBy([request]);
  if (value === undefined || replacedBy(begun).includes(value)) return undefined;
  const holders = [...stored].filter(([node, values]) => node !== coordinator && values.has(value));
  return holders.length > 0 ? undefined : `confirms ${value}, which no other node has stored.`;
}

function judgeRead(values: string[], confirmed: readonly unknown[], { begun }: Past): string | undefined {
  const answers = `answers a get with ${inWords(values)}`;
  const old = replacedBy(confirmed).find((value) => values.includes(value));
  if (old) return `${answers}, though a confirmed write has replaced ${old}.`;
  const lost = putBy(confirmed).find((value) => ![...values, ...replacedBy(begun)].includes(value));
  return lost && `${answers}, though ${lost} was confirmed and no write has replaced it.`;
}

/**
 * Finds the first response that no correct store with N = 3 and R = W = 2 gives. Later ones may only be
 * consequences of it.
 */
export function judge({ events }: Trace): readonly Alarm[] {
  const past: Past = { begun: [], confirmed: [], stored: new Map() };
  const open = new Map<number, { request: unknown; confirmed: unknown[] }>();
  for (const event of events) {
    if (event.kind === 'state') noteStored(past, event.node, textsOf(event.state, 'stored'));
    // A node that crashes inside a handler reports no state for it, so it may have stored anything.
    if (event.kind === 'crash' && event.after) noteStored(past, event.node, putBy(past.begun));
    if (event.kind === 'request') {
      past.begun.push(event.request);
      open.set(event.number, { request: event.request, confirmed: [...past.confirmed] });
    }
    if (event.kind !== 'reply' || !isOk(event.result)) continue;
    const { request, confirmed = [] } = open.get(event.number) ?? {};
    const problem =
      fieldOf(request, 'op') === 'get'
        ? judgeRead(textsOf(event.result, 'values'), confirmed, past)
        : judgeWrite(event.node, request, past);
    if (problem) return [{ at: event.at, nodes: [event.node], message: `${event.node} ${problem}` }];
    past.confirmed.push(request);
  }
  return [];
}
