/** What the workload knows about a job, and the time limits of the brief. */
import type { Exchange } from 'lockstep/lab';
import type { Status } from '../api.ts';

/** A claim that was granted. */
export interface Attempt {
  token: number;
  result: string;
  claim: Exchange;
  /** The claim, or the latest renewal that was accepted. */
  lease: Exchange;
  /** Whether it has sent a result that may have been recorded. */
  mayHaveCompleted?: boolean;
  completed?: Exchange;
}

/** What a worker does after its claim. */
export type Worker = (job: Job, attempt: Attempt) => Promise<unknown>;

/** A job, and what is known about it from outside. */
export interface Job {
  id: string;
  runAt: number;
  maxAttempts: number;
  /** The workers of its first attempts. Later ones are quick. */
  workers: Worker[];
  attempts: Attempt[];
  /** What its workers report, instead of a random text. */
  result?: string;
  claims: number;
  refusedClaims: number;
  failedClaims: number;
  requests: Exchange[];
  /** No time limit starts before the scheduler has acknowledged the job, or while it is down. */
  knownSince?: number;
  isNotified?: boolean;
  /** A story sends the claims itself, so notifications start no worker. */
  isHeldBack?: boolean;
  /** How long a worker takes to react to a notification, if a story depends on it. */
  reactionMs?: number;
  mayBeCancelled?: boolean;
  end?: { state: Status['state']; request: Exchange };
}

export const leaseMs = 2_000;
export const onTimeMs = 3_000;
export const recoveryMs = 10_000;
export const staleMs = 1_000;

/** A story waits for its own jobs, so it needs little time to settle. */
export const storySettleMs = 1_500;
