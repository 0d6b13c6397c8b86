import type { Fault } from '../../kit/sim/fault.ts';
import { nodeNames } from '../../kit/sim/schedule.ts';
import type { StateOf } from '../parts/fragment.ts';
import type { Knob } from '../parts/knobs.ts';
import { LIMITS } from './input.ts';

const names = (nodes: readonly string[]): string => nodes.join('.');

/** A fault's arguments in a link, or undefined for a kind of fault that the figure cannot inject. */
const argumentsOf = (fault: Fault): string | undefined => {
  if (fault.kind === 'slow') return `${fault.node}:${fault.by}`;
  if (fault.kind === 'partition') return names(fault.side);
  if (fault.kind === 'cut') return `${names(fault.from)}:${names(fault.to)}`;
  if (fault.kind === 'crash' && fault.midway)
    return [fault.node, fault.midway.after, fault.midway.within].join(':');
  return fault.kind === 'crash' || fault.kind === 'pause' ? fault.node : undefined;
};

const tellFault = (fault: Fault): string => {
  const end = fault.for === undefined ? '' : `-${fault.at + fault.for}`;
  return `${fault.at}${end}:${fault.kind}:${argumentsOf(fault) ?? ''}`;
};

/** Parses an integer from `min` to `max`, written in digits only. Returns undefined for anything else. */
const whole = (text: string | undefined, least: number, most: number): number | undefined => {
  const value = text !== undefined && /^\d{1,9}$/.test(text) ? Number(text) : NaN;
  return value >= least && value <= most ? value : undefined;
};

const anyNode = nodeNames(LIMITS.nodes.most);

const readNodes = (text: string | undefined): readonly string[] | undefined => {
  const found = text?.split('.') ?? [];
  const isGood =
    found.length > 0 && new Set(found).size === found.length && found.every((node) => anyNode.includes(node));
  return isGood ? found : undefined;
};

const readFault = (text: string): Fault | undefined => {
  const [times = '', kind, first, second, third] = text.split(':');
  const [from, to] = times.split('-');
  const at = whole(from, 0, LIMITS.until);
  const end = to === undefined ? undefined : whole(to, (at ?? 0) + 1, 2 * LIMITS.until);
  const [some, others] = [readNodes(first), readNodes(second)];
  const node = some?.[0];
  if (at === undefined || node === undefined || (to !== undefined && end === undefined)) return undefined;
  const lasting = { at, ...(end !== undefined && { for: end - at }) };
  const by = whole(second, 1, LIMITS.until);
  if (kind === 'partition') return { kind, side: some as string[], ...lasting };
  if (kind === 'cut') return others && { kind, from: some as string[], to: others, ...lasting };
  if (some?.length !== 1) return undefined;
  if (kind === 'slow') return by === undefined ? undefined : { kind, node, by, ...lasting };
  if (kind === 'crash' && second !== undefined) {
    const [after, within] = [whole(second, 1, 99), whole(third, 1, LIMITS.until)];
    return after && within ? { kind, node, ...lasting, midway: { after, within } } : undefined;
  }
  return kind === 'crash' || kind === 'pause' ? { kind, node, ...lasting } : undefined;
};

const none = 'none';

/** Parses the format of `formatFaults`. Returns undefined if any fault is invalid. */
const readFaults = (text: string): readonly Fault[] | undefined => {
  if (text === none) return [];
  const faults = text
    .split(';')
    .slice(0, LIMITS.faults + 1)
    .map(readFault);
  return faults.length > LIMITS.faults || faults.includes(undefined) ? undefined : (faults as Fault[]);
};

/** Serialises faults for a readable link: `300-700:crash:n1;500:partition:n1.n2`. */
const tellFaults = (faults: readonly Fault[]): string =>
  faults
    .filter((fault) => argumentsOf(fault) !== undefined)
    .map(tellFault)
    .join(';') || none;

const wholeNumber = (start: number, least: number, most: number): Knob<number> => ({
  start,
  holds: (value): value is number =>
    Number.isInteger(value) && Number(value) >= least && Number(value) <= most,
  read: (text) => whole(text, least, most),
  tell: String,
});

/** The parameters of a link to a run. `at` is the current time, in ms. */
export const clusterKnobs = {
  nodes: wholeNumber(5, LIMITS.nodes.least, LIMITS.nodes.most),
  seed: wholeNumber(1, 0, LIMITS.seed),
  at: wholeNumber(0, 0, LIMITS.until),
  faults: {
    start: [],
    holds: (value): value is readonly Fault[] => Array.isArray(value),
    read: readFaults,
    tell: tellFaults,
  } as Knob<readonly Fault[]>,
};

/** A run and the current time in it, as stored in a link. */
export type Shared = StateOf<typeof clusterKnobs>;
