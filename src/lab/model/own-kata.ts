import type { OwnPart } from './own.ts';
import type { Part } from './parts.ts';

/** A kata whose solution can replace built-in code in the lab. */
export interface OwnKata {
  slug: string;
  title: string;
  /** The IDs of its stages. The learner must pass all of them before the code is offered. */
  stages: readonly string[];
  gives: readonly (keyof OwnPart)[];
}

/** Whether a component uses anything that the kata provides. A ring needs more than one node or shard. */
export function fits({ gives }: Pick<OwnKata, 'gives'>, part: Part): boolean {
  const uses: Record<keyof OwnPart, boolean> = {
    memory: part.kind === 'cache',
    ring: (part.kind === 'cache' && part.nodes > 1) || (part.kind === 'database' && part.shards > 1),
    limiter: part.kind === 'limiter',
    queue: part.kind === 'queue',
  };
  return gives.some((name) => uses[name]);
}

/** Describes each role that the learner's code can have. */
export const jobs: Record<keyof OwnPart, string> = {
  memory: 'keeps the entries of caches',
  ring: 'finds the shard that has a key',
  limiter: 'says who may pass',
  queue: 'hands messages to workers',
};
