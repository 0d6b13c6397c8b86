import type { Env, SimNode } from 'lockstep/kit';
import type { Guard } from '../solution/guard.ts';
import type { Message } from './messages.ts';

/** Prints an invoice if its guard accepts the worker's fencing token. */
export class Printer implements SimNode {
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
