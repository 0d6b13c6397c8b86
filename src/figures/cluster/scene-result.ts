import type { Trace } from '../../kit/sim/trace.ts';
import { isRecord } from '../timeline/checks.ts';
import { isTrace } from '../timeline/read-trace.ts';

/** The result of a cluster scene: its trace and, in `broken`, the error that ended it early. */
export interface ClusterResult {
  readonly trace: Trace;
  readonly broken?: string;
}

/**
 * Validates a scene's result, which is untrusted because a learner's code ran beside it. Returns undefined if
 * it is invalid.
 */
export const parseClusterResult = (value: unknown): ClusterResult | undefined => {
  if (!isRecord(value) || !isTrace(value['trace'])) return undefined;
  const { trace, broken } = value;
  return typeof broken === 'string' ? { trace: value['trace'], broken } : { trace: trace as Trace };
};

/** A violation of an invariant, first visible at time `at` (ms). */
export interface Violation {
  readonly at: number;
  readonly message: string;
  readonly nodes: readonly string[];
}
