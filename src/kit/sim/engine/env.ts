import * as actions from './actions.ts';
import type { Env } from '../node.ts';
import type { Incarnation } from './node-process.ts';
import type { Simulation } from './simulation.ts';

const { freeze } = Object;

/** What a life acts through: frozen functions that reveal nothing of what is behind them. */
export const createEnv = (sim: Simulation, incarnation: Incarnation): Env => {
  const { process } = incarnation;
  const peers = sim.processes.filter((other) => other !== process).map(({ id }) => id);
  return freeze({
    id: process.id,
    peers: freeze(peers),
    random: freeze(process.random),
    storage: freeze({
      get: <T>(key: string) => actions.read(sim, incarnation, key) as T | undefined,
      set: (key: string, value: unknown) => actions.write(sim, incarnation, key, value),
      sync: () => actions.sync(sim, incarnation),
    }),
    now: () => process.clock.read(sim.clock.now()),
    send: (to: string, message: unknown) => actions.send(sim, incarnation, to, message),
    setTimer: (name: string, ms: number) => actions.setTimer(sim, incarnation, name, ms),
    clearTimer: (name: string) => actions.clearTimer(sim, incarnation, name),
    reply: (request: number, result: unknown) => actions.reply(sim, incarnation, request, result),
  });
};
