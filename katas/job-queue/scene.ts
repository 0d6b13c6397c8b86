import {
  nodeNames,
  simulate,
  type Cluster,
  type Env,
  type Fault,
  type SimNode,
  type Trace,
} from 'lockstep/kit';
import type { Message } from './figure/messages.ts';
import { QueueNode, type QueueClass } from './figure/queue-node.ts';
import { Worker } from './figure/worker.ts';
import { Guard } from './solution/guard.ts';
import { JobQueue } from './solution/job-queue.ts';

/** n1 is the queue, n2 the printer, and the others are workers; `until` is in ms of virtual time. */
export interface Input {
  nodes: number;
  seed: number;
  until: number;
  faults: readonly Fault[];
}

/** The trace of a run, and the error if it ended early. */
export interface Played {
  trace: Trace;
  broken?: string;
}

/** Prints an invoice if its guard accepts the worker's fencing token. */
class Printer implements SimNode {
  observed = { role: 'printer', prints: 0 };
  readonly #env: Env;
  readonly #GuardClass: typeof Guard;
  readonly #guards = new Map<number, Guard>();

  constructor(env: Env, GuardClass: typeof Guard) {
    this.#env = env;
    this.#GuardClass = GuardClass;
  }

  receive(from: string, message: unknown): void {
    const request = message as Message;
    if (request.type !== 'print') return;
    const { id, token } = request;
    const guard = this.#guards.get(id) ?? new this.#GuardClass();
    this.#guards.set(id, guard);
    const ok = guard.write(token, from);
    if (ok) this.observed = { ...this.observed, prints: this.observed.prints + 1 };
    this.#env.send(from, { type: 'printed', id, token, ok });
  }
}

/** Simulates the cluster with the given queue and guard classes. */
export function playWith(Queue: QueueClass, GuardClass: typeof Guard, input: Input): Played {
  const { nodes, seed, until, faults } = input;
  const create = (env: Env): SimNode & { observed: unknown } => {
    if (env.id === 'n1') return new QueueNode(env, Queue);
    return env.id === 'n2' ? new Printer(env, GuardClass) : new Worker(env);
  };
  const cluster: Cluster<ReturnType<typeof create>> = {
    create,
    observe: ({ observed }) => observed,
    network: { latency: { low: 4, high: 16 } },
    storage: 'buffered',
    budget: 60_000,
  };
  const schedule = { seed, nodes: nodeNames(nodes), until, faults };
  const { trace, failure } = simulate(cluster, schedule, { trace: true });
  return { trace: trace as Trace, ...(failure && { broken: failure.message }) };
}

/** Simulates the cluster with the learner's queue and guard. */
export const play = (input: Input): Played => playWith(JobQueue as unknown as QueueClass, Guard, input);
