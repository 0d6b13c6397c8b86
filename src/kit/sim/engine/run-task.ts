import { print } from '../../print.ts';
import { createEnv } from './env.ts';
import type { SimNode } from '../node.ts';
import { copyPlain, samePlain } from '../plain.ts';
import type { Incarnation, NodeProcess, Task } from './node-process.ts';
import type { Simulation } from './simulation.ts';

const { apply, defineProperty } = Reflect;
const { then } = Promise.prototype;

const has = (instance: SimNode, method: keyof SimNode): boolean => typeof instance[method] === 'function';

const requireMethod = (instance: SimNode, method: keyof SimNode): Required<SimNode> => {
  if (!has(instance, method)) throw new TypeError(`the node has no method \`${method}\``);
  return instance as Required<SimNode>;
};

const startNode = (sim: Simulation, incarnation: Incarnation): unknown => {
  const instance = sim.cluster.create(createEnv(sim, incarnation));
  if (typeof instance !== 'object' || instance === null)
    throw new TypeError(`${print(instance)} is not a node`);
  incarnation.instance = instance;
  if (incarnation.process.incarnations > 1 && has(instance, 'restart'))
    return requireMethod(instance, 'restart').restart();
  return has(instance, 'start') ? requireMethod(instance, 'start').start() : undefined;
};

const handle = (sim: Simulation, incarnation: Incarnation, { kind, from, data, cause }: Task): unknown => {
  const instance = incarnation.instance as SimNode;
  switch (kind) {
    case 'start':
      return startNode(sim, incarnation);
    case 'deliver':
      return requireMethod(instance, 'receive').receive((from as NodeProcess).id, data);
    case 'timer':
      return requireMethod(instance, 'timer').timer(data as string);
    case 'request':
      return requireMethod(instance, 'request').request(data, cause);
  }
};

/** A promise goes on when it is not the node's turn, which no seed can repeat. */
const requireSynchronous = (result: unknown): void => {
  if (!(result instanceof Promise)) return;
  void apply(then, result, [undefined, () => {}]);
  throw new TypeError('the node answered with a promise: its methods must act before they return');
};

const observeState = ({ cluster, clock, recorder }: Simulation, { process, instance }: Incarnation): void => {
  if (!cluster.observe) return;
  const observed = cluster.observe(instance as SimNode);
  if (samePlain(observed, process.state)) return;
  const state = copyPlain(observed, 'what is seen of a node');
  recorder.changeState(clock.now(), process, state);
  recorder.trace?.add({ at: clock.now(), node: process.id, kind: 'state', state });
};

/** A message by its type, if it says one: the story has the rest. */
const describeMessage = (message: unknown): string => {
  const type: unknown = (message as { type?: unknown } | null)?.type;
  return typeof type === 'string' ? type : print(message);
};

const describeTask = ({ kind, from, data, process }: Task): string => {
  if (kind === 'start') return process.incarnations > 1 ? 'while restarting' : 'while starting';
  if (kind === 'timer') return `while handling timer ${print(data)}`;
  return `while handling ${describeMessage(data)} from ${from?.id ?? 'a client'}`;
};

/**
 * Says in one line what an error means to whoever reads of the failed test, where its message alone does not: a runner
 * may show the error's `headline` in place of its message. The error itself stays what was thrown.
 */
const setHeadline = (error: unknown, headline: string): void => {
  if (typeof error !== 'object' || error === null) return;
  try {
    defineProperty(error, 'headline', {
      value: headline,
      enumerable: true,
      configurable: true,
      writable: true,
    });
  } catch {
    // A hostile error (a Proxy that throws) stays as it is.
  }
};

const fail = ({ recorder, clock }: Simulation, { id }: NodeProcess, task: Task, error: unknown): void => {
  const [at, thrown] = [clock.now(), print(error)];
  const message = `${id} threw ${describeTask(task)} at ${at} ms: ${thrown}`;
  recorder.trace?.add({ at, node: id, kind: 'throw', error: thrown });
  recorder.failure = { rule: 'exception', at, message, error };
  setHeadline(error, message);
};

/** Gives a life its turn: what comes to it, and a look at what it made of it. Whatever is thrown ends the run. */
export const runTask = (sim: Simulation, incarnation: Incarnation, task: Task): void => {
  sim.running = incarnation;
  try {
    requireSynchronous(handle(sim, incarnation, task));
    if (sim.running === incarnation) observeState(sim, incarnation);
  } catch (error) {
    // A life whose turn has ended was struck by a crash, or by the end of the budget.
    if (sim.running === incarnation) fail(sim, incarnation.process, task, error);
  }
  sim.running = undefined;
};
