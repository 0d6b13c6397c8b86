import type { Env, SimNode } from 'lockstep/kit';
import type { Message } from './messages.ts';

/** The processing time of an invoice, and the timeout for a response. */
const workMs = 120;
const timeoutMs = 60;

/**
 * Leases, processes, prints and acknowledges invoices. It never checks the clock, because it could pause right
 * after the check.
 */
export class Worker implements SimNode {
  observed: { role: string; id?: number } = { role: 'idle' };
  readonly #env: Env;
  #token = 0;

  constructor(env: Env) {
    this.#env = env;
  }

  start(): void {
    this.#requestJob();
  }

  timer(name: string): void {
    const { id } = this.observed;
    if (name === 'ask' || id === undefined) return this.#requestJob();
    this.#env.send('n2', { type: 'print', id, token: this.#token });
    this.#env.setTimer('ask', timeoutMs);
  }

  receive(_: string, message: unknown): void {
    const incoming = message as Message;
    if (incoming.type === 'task' && this.observed.id === undefined) {
      this.#token = incoming.token;
      this.observed = { role: 'working', id: incoming.id };
      this.#env.clearTimer('ask');
      this.#env.setTimer('work', workMs);
    }
    if (incoming.type === 'printed' && incoming.id === this.observed.id) {
      if (incoming.ok) this.#env.send('n1', { type: 'finish', id: incoming.id, token: incoming.token });
      this.#requestJob();
    }
  }

  #requestJob(): void {
    this.observed = { role: 'idle' };
    this.#env.send('n1', { type: 'take' });
    this.#env.setTimer('ask', timeoutMs);
  }
}
