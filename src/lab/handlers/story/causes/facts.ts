/** What the detectors of causes are given, and what they return. */
import { isRecord } from '../../../../domain/is-record.ts';
import { matches } from '../../stores/query.ts';
import type { Step, Trail } from '../../trail.ts';
import { areEqual } from '../../values.ts';
import type { Journal } from '../journal.ts';
import type { ItemAccess, WriteIndex } from '../write-index.ts';
import type { Phrases } from './phrases.ts';

/** What is known about a failure. Lists of steps and accesses are in the order of time. */
export interface Facts {
  journal: Journal;
  index: WriteIndex;
  until: number;
  /** The requests that the workload names, and the one of them that showed the failure. */
  evidence: readonly Trail[];
  witness: Trail;
  /** The call to a third party that showed the failure, if one did. */
  revealingCall: Step | undefined;
  /** Set if no response or call showed the failure, as when a deadline passes. */
  isSilent: boolean;
  /** What the failure's message has in backticks, such as the ID of a job. */
  subjects: readonly string[];
  /** The faults that a search has injected. */
  faults: readonly Step[];
  /** The steps of the evidence and of the requests that those faults have hit, and what they wrote. */
  steps: readonly Step[];
  written: readonly ItemAccess[];
  /** What the witness read. */
  seen: readonly ItemAccess[];
  /** The steps of all requests and jobs that had a part in the failure. */
  nearby: readonly Step[];
}

/** An explanation. Its text states only what its steps show. */
export interface Finding {
  /** Where the trace opens. */
  step: Step;
  /** The other steps that the text refers to. */
  related: readonly (Step | undefined)[];
  /** Set if correct designs do this too, so that it may be harmless. */
  isClue?: boolean;
  /** Set if it needs no sentence on the fault that set it off. */
  isComplete?: boolean;
  /** Requests get their labels only when the story is complete. */
  describe: (say: Phrases) => string;
}

/** Yields what it finds of one pattern, the most likely first. */
export type Detector = (facts: Facts) => Iterable<Finding>;

export const isChange = ({ before, after }: ItemAccess): boolean => !areEqual(before, after);

export function belongsTo({ causes }: Step, trails: readonly Trail[]): boolean {
  return causes.some((trail) => trails.includes(trail));
}

/** The calls that the same run of a handler made after a step. */
export function callsAfter(step: Step): Step[] {
  return step.attempt?.calls.filter(({ order }) => order > step.order) ?? [];
}

export function callsBefore(step: Step): Step[] {
  return step.attempt?.calls.filter(({ order }) => order < step.order) ?? [];
}

/** Whether a value is this text, or has it at any depth. */
export function mentions(value: unknown, text: string): boolean {
  if (typeof value !== 'object' || value === null) return value === text;
  return Object.values(value).some((inner) => mentions(inner, text));
}

/** Whether two requests have the same operation and input. */
export function isSameRequest(a: Trail, b: Trail): boolean {
  return a === b || (!a.isJob && a.name === b.name && areEqual(a.steps[0]?.args, b.steps[0]?.args));
}

/** The columns in which a written row fails the conditions of a query. Undefined unless the step queries that row's table. */
export function unmetConditions({ query, component }: Step, write: ItemAccess): string[] | undefined {
  if (!query || query.table !== write.table || component !== write.step.component) return undefined;
  const row = write.after;
  if (!isRecord(row)) return undefined;
  return query.filters.filter((filter) => !matches([filter], row)).map(({ column }) => column);
}

export function valueIn(row: unknown, column: string): unknown {
  return isRecord(row) ? row[column] : undefined;
}

/** Whether the run of a handler that took a step has also read a database. */
export function hasReadDatabase({ attempt }: Step): boolean {
  return attempt?.calls.some(({ callee, reads }) => callee === 'database' && reads) ?? false;
}

export const isInTransaction = ({ call = '' }: Step): boolean => call.startsWith('tx.');
export const isCommit = ({ call = '' }: Step): boolean => call.endsWith('.transaction');

/** How many subjects of the failure's message are in the key of an item, alone or after a prefix such as `lease:`. */
export function countSubjects({ subjects }: Pick<Facts, 'subjects'>, { key }: ItemAccess): number {
  const parts = typeof key === 'string' ? key.split(/[:/]/) : key;
  return subjects.filter((subject) => mentions(parts, subject)).length;
}
