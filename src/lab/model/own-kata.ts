import type { OwnPart } from './own.ts';
import type { Part } from './parts.ts';

/** A kata whose code can stand for a part of a design, and for what in it. */
export interface OwnKata {
  slug: string;
  title: string;
  /** The ids of its stages: all are passed before its code is offered. */
  stages: readonly string[];
  gives: readonly (keyof OwnPart)[];
}

/** Whether a part works with what a kata gives: a cache remembers, and what has several machines looks for the right one. */
export function fits({ gives }: Pick<OwnKata, 'gives'>, part: Part): boolean {
  const uses: Record<keyof OwnPart, boolean> = {
    memory: part.kind === 'cache',
    ring: (part.kind === 'cache' && part.nodes > 1) || (part.kind === 'database' && part.shards > 1),
    limiter: part.kind === 'limiter',
    queue: part.kind === 'queue',
  };
  return gives.some((name) => uses[name]);
}

/** What the learner's code does for a part, in words. */
export const jobs: Record<keyof OwnPart, string> = {
  memory: 'keeps the entries of caches',
  ring: 'finds the shard that has a key',
  limiter: 'says who may pass',
  queue: 'hands messages to workers',
};
