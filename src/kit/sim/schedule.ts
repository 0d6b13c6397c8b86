import { print } from '../print.ts';
import { lastEffectAt, formatFault, type Fault } from './fault.ts';
import type { PlainData } from './plain.ts';

/** What a client asks of a node, and when, in ms of virtual time. */
export interface ClientRequest {
  readonly at: number;
  readonly node: string;
  readonly request: PlainData;
}

/**
 * All that happens to a cluster, as plain data: together with the cluster's code it determines the run, to the
 * last byte of its trace. JSON carries it through a URL or into a bug report.
 */
export interface Schedule {
  /** For the luck of the network and the random numbers of the nodes (any whole number). */
  readonly seed: number;
  readonly nodes: readonly string[];
  /** When the run ends, in ms of virtual time. What is due at that time still happens. */
  readonly until: number;
  readonly faults?: readonly Fault[];
  readonly requests?: readonly ClientRequest[];
}

/** `n1`, `n2` … */
export const nodeNames = (count: number): string[] => Array.from({ length: count }, (_, i) => `n${i + 1}`);

/** When the last fault that ends is over, in ms of virtual time, with all that it delayed: nothing more goes wrong. */
export const healedAt = ({ faults = [] }: Schedule): number =>
  Math.max(0, ...faults.map(lastEffectAt).filter((time) => time < Infinity));

/** When in addition the last request has been made. */
export const quietAt = (schedule: Schedule): number =>
  Math.max(healedAt(schedule), ...(schedule.requests ?? []).map(({ at }) => at));

const formatRequest = ({ at, node, request }: ClientRequest) =>
  `at ${at} ms: a client asks ${node} for ${print(request)}`;

/** The schedule as a story: the cluster on the first line, then what happens to it, in order of time. */
export const formatSchedule = ({ seed, nodes, until, faults = [], requests = [] }: Schedule): string[] => {
  const entries = [
    ...faults.map((fault) => ({ at: fault.at, line: formatFault(fault) })),
    ...requests.map((request) => ({ at: request.at, line: formatRequest(request) })),
  ];
  entries.sort((a, b) => a.at - b.at);
  const suffix = entries.length > 0 ? '' : ', and nothing goes wrong';
  return [`${nodes.join(', ')} for ${until} ms, seed ${seed}${suffix}`, ...entries.map(({ line }) => line)];
};

/** @deprecated Use `formatSchedule`. */
export const tellSchedule = formatSchedule;
