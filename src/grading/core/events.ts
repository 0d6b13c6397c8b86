import type { RuntimeName } from '../../domain/kata.ts';
import type { ConsoleLine, Failure, Outcome, TestRef } from '../../domain/report.ts';

/** How often an engine says that it waits, in ms. */
export const idleIntervalMs = 100;

/**
 * What an engine says while it runs a job, in the order in which it happens. JSON-serialisable.
 *
 * `ready` comes first, before any of the learner's code is loaded. A stage is announced with all its tests before
 * the first of them starts: whoever watches knows what is still owed when the engine falls silent. `idle` comes every
 * `idleMs` while the engine has nothing to do but wait; code that keeps it busy keeps it silent.
 */
export type EngineEvent =
  | { type: 'ready' }
  | { type: 'idle' }
  | { type: 'stage-started'; stage: string; tests: TestRef[] }
  | { type: 'test-started'; id: string; limitMs: number }
  /** What is known so far of a test that has not ended: if it never does, this is why it failed. */
  | { type: 'test-failing'; id: string; failures: Failure[] }
  | { type: 'console'; line: ConsoleLine }
  | {
      type: 'test-finished';
      id: string;
      outcome: Outcome;
      durationMs: number;
      failures: Failure[];
      value?: string;
    }
  | { type: 'stage-finished'; stage: string; durationMs: number; failures: Failure[] }
  | { type: 'finished' };

/** What an engine says about the submission for a report, and not about itself or for the time being. */
export type ReportEvent = Exclude<EngineEvent, { type: 'ready' | 'idle' | 'test-failing' | 'finished' }>;

/** The one event protocol that the page, the command line and the tests consume. */
export type RunEvent = { run: string } & (
  | { type: 'started'; runtime: RuntimeName; stages: string[] }
  | ReportEvent
  | { type: 'finished'; durationMs: number }
  | { type: 'died'; failure: Failure; durationMs: number }
);
