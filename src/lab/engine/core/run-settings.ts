import type { Fault } from '../../model/design.ts';
import type { LearnerCode } from '../../model/learner-code.ts';

export interface RunSettings {
  load: number;
  seed: number;
  /** The length of the measurement window and of the warm-up before it. */
  ms: number;
  warmUpMs: number;
  faults: readonly Fault[];
  own: Readonly<Record<string, LearnerCode>>;
  /** The number of intervals in the time series, and the component whose instances are sampled individually. */
  moments: number;
  watch: string | undefined;
  maxEvents?: number;
  stopOnMiss?: boolean;
  onProgress?: (share: number) => void;
}
