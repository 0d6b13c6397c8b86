import type { NodeTask } from '../../kit/sim/engine/node-process.ts';
import type { ClusterSimulation } from '../../kit/sim/engine/simulation.ts';
import type { HandlerRun } from '../../kit/sim/trace.ts';

/** A case with more calls forgets the older half, except for the first ones. */
const limits = { calls: 100_000, first: 1_000 };

/** The calls of one simulation or, without one, of a test or one case of a property. */
export class CaseCalls<Note> {
  readonly notes: Note[] = [];
  count = 0;
  #task: NodeTask | undefined;
  /** The handlers that have run in the current millisecond. */
  #handlers: HandlerRun[] = [];

  add(note: Note): void {
    this.count += 1;
    if (this.notes.push(note) > limits.calls) this.notes.splice(limits.first, limits.calls / 2);
  }

  /** The handler that is running. It is the same object for all calls that the handler makes. */
  handlerIn({ handling, clock }: ClusterSimulation): HandlerRun | undefined {
    if (!handling) return undefined;
    if (handling === this.#task) return this.#handlers.at(-1);
    this.#task = handling;
    const { kind, process } = handling;
    const at = clock.now();
    if (this.#handlers[0]?.at !== at) this.#handlers = [];
    const previous = this.#handlers.findLast((other) => other.node === process.id && other.kind === kind);
    const handler = { node: process.id, kind, at, nth: previous ? previous.nth + 1 : 0 };
    this.#handlers.push(handler);
    return handler;
  }
}
