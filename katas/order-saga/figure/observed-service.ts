import type { Env, PlainData, SimNode } from 'lockstep/kit';
import type { Service } from '../solution/service.ts';
import { serviceConfig, SHOP, unitsIn } from './setup.ts';

/**
 * Wraps the learner's service so that its state can be read after every event, without a client request in
 * the trace.
 */
export class ObservedService implements SimNode {
  readonly #env: Env;
  readonly #role: string;
  readonly #service: SimNode;
  readonly #heldSince: Map<string, number>;
  #response: unknown;

  /** `heldSince` survives crashes. It maps each service to the time since which it has continuously held a unit. */
  constructor(
    env: Env,
    ServiceClass: typeof Service,
    nodes: readonly string[],
    heldSince: Map<string, number>,
  ) {
    const { role, free } = serviceConfig(env.id, nodes);
    this.#env = env;
    this.#role = role;
    this.#heldSince = heldSince;
    const reply: Env['reply'] = (_number, response) => (this.#response = response);
    this.#service = new ServiceClass({ ...env, reply }, { free, shop: SHOP });
  }

  start(): void {
    this.#service.start?.();
  }

  restart(): void {
    if (this.#service.restart) this.#service.restart();
    else this.start();
  }

  receive(from: string, message: unknown): void {
    this.#service.receive(from, message);
  }

  timer(name: string): void {
    this.#service.timer?.(name);
  }

  /** The unit counts, and how long (`waited`) any unit has been held, rounded down to 100 ms. */
  observe(): PlainData {
    const { id } = this.#env;
    const now = this.#env.now();
    this.#service.request?.('look', 0);
    const units = unitsIn(this.#response);
    if (units.held === 0) this.#heldSince.delete(id);
    else if (!this.#heldSince.has(id)) this.#heldSince.set(id, now);
    const waited = now - (this.#heldSince.get(id) ?? now);
    return { role: this.#role, ...units, waited: waited - (waited % 100) };
  }
}
