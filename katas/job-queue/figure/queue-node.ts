import type { Env, SimNode } from 'lockstep/kit';
import type { QueueOptions, Request } from '../solution/api.ts';
import type { Message } from './messages.ts';

/** The learner's `JobQueue`, which may have any of a node's methods. */
export type QueueClass = new (
  env: Env,
  options: QueueOptions,
) => Partial<SimNode> & Pick<Required<SimNode>, 'request'>;

export const leaseMs = 300;
const saleIntervalMs = 150;
export const saleTimer = 'a sale';

/** Hosts the queue on a node: turns messages into requests, and enqueues an invoice for every sale. */
export class QueueNode implements SimNode {
  readonly observed = { role: 'queue' };
  readonly #env: Env;
  readonly #queue: InstanceType<QueueClass>;
  #response: unknown = undefined;

  constructor(env: Env, Queue: QueueClass) {
    this.#env = env;
    const reply = (_: number, response: unknown) => {
      this.#response = response;
    };
    this.#queue = new Queue({ ...env, reply }, { leaseMs, tries: 99, zone: () => 0 });
  }

  start(): void {
    this.#queue.start?.();
    this.#env.setTimer(saleTimer, saleIntervalMs);
  }

  restart(): void {
    if (this.#queue.restart) this.#queue.restart();
    else this.#queue.start?.();
    this.#env.setTimer(saleTimer, saleIntervalMs);
  }

  timer(name: string): void {
    if (name !== saleTimer) return this.#queue.timer?.(name);
    this.#call({ op: 'put', job: 'an invoice' });
    this.#env.setTimer(saleTimer, saleIntervalMs);
  }

  receive(from: string, message: unknown): void {
    const incoming = message as Message;
    if (incoming.type === 'take') {
      const task = this.#call({ op: 'take', worker: from }) as {
        id: unknown;
        token: unknown;
        until: unknown;
      } | null;
      if (!task) return;
      const { id, token, until } = task;
      this.#env.send(from, { type: 'task', id: Number(id), token: Number(token), until: Number(until) });
    }
    if (incoming.type === 'finish') this.#call({ op: 'finish', id: incoming.id, token: incoming.token });
  }

  #call(request: Request): unknown {
    this.#response = undefined;
    this.#queue.request(request, 0);
    return this.#response;
  }
}
