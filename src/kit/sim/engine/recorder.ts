import { eventIndexOfChange } from '../culprit.ts';
import type { PlainData } from '../plain.ts';
import type { NodeProcess } from './node-process.ts';
import type { Operation, StateChange, Violation } from '../run.ts';
import type { NodeLog, TraceEvent } from '../trace.ts';

/** The events of a run, in order. */
class Tracer {
  readonly events: TraceEvent[] = [];
  readonly logs: NodeLog[] = [];

  /** Adds an event and returns its index. */
  add(event: TraceEvent): number {
    return this.events.push(event) - 1;
  }
}

/** Records a run: always its history, and every event if a trace was requested. */
export class ClusterRecorder {
  steps = 0;
  /** Set when the run ends early. */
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

  /** Counts a step. Returns false if that exceeds the budget. */
  spendStep(): boolean {
    return ++this.steps <= this.#budget;
  }

  /** Puts the calls and returns of clients in a total order, also within one millisecond. */
  nextSequenceNumber(): number {
    return ++this.#sequence;
  }

  /** Records a node's observed state, after the event that shows it. Undefined means that the node is down. */
  changeState(at: number, process: NodeProcess, state: PlainData | undefined): void {
    process.state = state;
    const change = { at, node: process.id, ...(state !== undefined && { state }) };
    this.history.push(change);
    if (this.trace) eventIndexOfChange.set(change, this.trace.events.length - 1);
  }
}
