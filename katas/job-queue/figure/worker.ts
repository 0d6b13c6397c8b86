import type { Env, SimNode } from 'lockstep/kit';
import type { Message } from './messages.ts';

/** How long an invoice takes, and how long a worker waits for an answer, in ms. */
const [workMs, timeoutMs] = [120, 60];

/** Takes an invoice, works on it, prints it, and says that it is done. It never looks at a clock: that would not help. */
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
      this.observed = { role: 'at work', id: incoming.id };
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
