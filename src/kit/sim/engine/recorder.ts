import type { PlainData } from '../plain.ts';
import type { NodeProcess } from './node-process.ts';
import type { Operation, StateChange, Violation } from '../run.ts';
import type { TraceEvent } from '../trace.ts';

/** The events of a run, in order. */
class Tracer {
  readonly events: TraceEvent[] = [];

  /** Adds an event and returns its place. */
  add(event: TraceEvent): number {
    return this.events.push(event) - 1;
  }
}

/** What is written down about a run: always its history, and everything only where a trace was asked for. */
export class Recorder {
  steps = 0;
  /** What ends the run before its time. */
  failure: Violation | undefined;
  readonly history: StateChange[] = [];
  readonly operations: Operation[] = [];
  readonly trace: Tracer | undefined;
  readonly #budget: number;
  #sequence = 0;

  constructor(traced: boolean, budget: number) {
    this.trace = traced ? new Tracer() : undefined;
    this.#budget = budget;
  }

  /** Counts a step; false if the budget is spent. */
  spendStep(): boolean {
    return ++this.steps <= this.#budget;
  }

  /** A number greater than all before: the order in which clients call and hear. */
  nextSequenceNumber(): number {
    return ++this.#sequence;
  }

  /** The node looks like this from now on; without a state, it is down. */
  changeState(at: number, process: NodeProcess, state: PlainData | undefined): void {
    process.state = state;
    this.history.push({ at, node: process.id, ...(state !== undefined && { state }) });
  }
}
