import { nodeNames, simulate, type Cluster, type Fault, type Trace } from 'lockstep/kit';
import { ordersUntil, SHOP } from './figure/setup.ts';
import { ObservedService } from './figure/observed-service.ts';
import type { Buy } from './solution/messages.ts';
import { Service } from './solution/service.ts';
import { Shop } from './solution/shop.ts';

/** n1 is the shop, and the others are its services; `until` is in ms of virtual time. */
export interface Input {
  by: Buy['by'];
  nodes: number;
  seed: number;
  until: number;
  faults: readonly Fault[];
}

/** The trace, and the error that ended the run early, if any. */
export interface Played {
  trace: Trace;
  broken?: string;
}

/** The two classes of a solution. */
export interface Code {
  Shop: typeof Shop;
  Service: typeof Service;
}

/** Simulates a few orders with the given implementations. */
export function playWith(code: Code, { by, nodes, seed, until, faults }: Input): Played {
  const names = nodeNames(nodes);
  const heldSince = new Map<string, number>();
  const cluster: Cluster = {
    create: (env) =>
      env.id === SHOP ? new code.Shop(env) : new ObservedService(env, code.Service, names, heldSince),
    observe: (node) => (node instanceof ObservedService ? node.observe() : { role: 'shop' }),
    network: { latency: { low: 10, high: 20 } },
    storage: 'buffered',
    budget: 60_000,
  };
  const schedule = { seed, nodes: names, until, faults, requests: ordersUntil(until, by) };
  const { trace, failure } = simulate(cluster, schedule, { trace: true });
  return { trace: trace as Trace, ...(failure && { broken: failure.message }) };
}

/** Simulates them with the learner's implementations. */
export const play = (input: Input): Played => playWith({ Shop, Service }, input);
