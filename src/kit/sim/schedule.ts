import { lastEffectAt, type Fault } from './fault.ts';
import type { PlainData } from './plain.ts';

/** A client's request to a node, at `at` ms of virtual time. */
export interface ClientRequest {
  readonly at: number;
  readonly node: string;
  readonly request: PlainData;
}

/**
 * Everything that happens to a cluster, as plain data. The schedule and the nodes' code fully determine the
 * run and its trace, so a schedule's JSON reproduces a failure from a URL or a bug report.
 */
export interface Schedule {
  /** Any integer. It seeds the network and each node's `random`. */
  readonly seed: number;
  readonly nodes: readonly string[];
  /** When the run ends, in ms of virtual time. Events due at exactly this time still happen. */
  readonly until: number;
  readonly faults?: readonly Fault[];
  readonly requests?: readonly ClientRequest[];
}

/** Returns `['n1', 'n2', …]`. */
export const nodeNames = (count: number): string[] => Array.from({ length: count }, (_, i) => `n${i + 1}`);

/** The time, in ms, at which all temporary faults have ended and everything that they delayed has arrived. */
export const healedAt = ({ faults = [] }: Schedule): number =>
  Math.max(0, ...faults.map(lastEffectAt).filter((time) => time < Infinity));

/** The later of `healedAt` and the time of the last client request. */
export const quietAt = (schedule: Schedule): number =>
  Math.max(healedAt(schedule), ...(schedule.requests ?? []).map(({ at }) => at));
