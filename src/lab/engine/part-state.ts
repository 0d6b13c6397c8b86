import type { Part } from '../model/parts.ts';
import type { Gate } from './gates.ts';
import type { Limit } from './limits.ts';
import type { Luck } from './rng.ts';
import type { Machine } from './machine.ts';
import type { Memory } from './memory.ts';
import { Meter } from './meter.ts';
import type { Pool } from './pool.ts';
import { draw, gamma, type Quantiles } from './quantiles.ts';
import { apply } from './visits.ts';

/** Something that a part did by itself, to be told later. */
export interface Note {
  at: number;
  what: 'opens' | 'closes' | 'promotes' | { threw: string };
}

/** A part of the design as the engine sees it. */
export interface Place {
  index: number;
  id: string;
  part: Part;
  calls: Call[];
  machines: Machine[];
  /** Has cores that can all be at work. Others are as quick as they are, however much is asked: a balancer, the CDN. */
  limited: boolean;
  /** Stands for people who ask, or for a queue. */
  asks: boolean;
  queues: boolean;
  /** Passes requests on, and needs no core for it. */
  passes: boolean;
  /** May have the answer itself: in its memory, or else with the chance `hits`. */
  caches: boolean;
  hits: number;
  /** Writes go to replicas, which get them after so many ms. */
  replicated: boolean;
  lagMs: number;
  /** Work in ms for a read, a write, a write that is repeated and a new connection. */
  work: readonly [number, number, number, number];
  /** Missing if all work is alike. */
  spread: Quantiles | undefined;
  /** The share of requests that take `rareMs`, whatever the others take. */
  rare: number;
  rareMs: number;
  /** The share of requests that cost nothing. */
  idle: number;
  /** Its own stream of random bits. */
  luck: Luck;
  /** Another one for the choice of a machine: whatever the policy, requests are the same. */
  picks: Luck;
  /** The time of the run, in ms. */
  now: () => number;
  meter: Meter;
  /** Machines that are down. */
  down: number;
  /** The share of its answers that are errors, and whether answers are lost. */
  errors: number;
  silent: boolean;
  /** The next machine in turn. */
  turn: number;
  /** 0: any machine will do. Otherwise each key has its shard or node, which `shardOf` tells, or -1 if it cannot. */
  shards: number;
  shardOf: (key: number) => number;
  /** By shard, which of its machines takes the writes. */
  primary: Int32Array;
  /** What a cache holds. */
  memory: Memory | undefined;
  /** What a rate limiter or a circuit breaker lets through. */
  gate: Gate | undefined;
  /** What the learner’s code threw first. */
  threw: string | undefined;
  notes: Note[];
}

/** Values of `when` that are no `op`. */
export const always = -1;
export const missed = -2;

/** A call of the design as the engine sees it. */
export interface Call {
  from: Place;
  to: Place;
  /** Made for reads or for writes alone (as `op`), always, or for what was missed: numbers are quicker to compare than text. */
  when: number;
  /** What is asked for, or -1: the same as the caller was asked for. */
  op: number;
  /** How often: `times` for certain, and once more with the chance `more`. */
  times: number;
  more: number;
  together: boolean;
  size: number;
  /** The list of its time limits. */
  limit: Limit;
  tries: number;
  backoffMs: number;
  /** Retries that it may still make, and what each call adds to them; -1: as many as it likes. */
  tokens: number;
  budget: number;
  /** The connections of each machine of the caller, if they are limited. */
  pools: Pool[] | undefined;
  /** Place of the caller’s policy in `policies`. */
  policy: number;
  /** To a cache: the call after it fetches what is missing, and then the cache gets it. */
  filled: boolean;
}

/** A part at work, as far as its own settings say; its machines and calls are yet to come. */
export function makePlace(
  id: string,
  part: Part,
  index: number,
  { luck, picks, now }: Pick<Place, 'luck' | 'picks' | 'now'>,
): Place {
  const { kind } = part;
  return {
    index,
    id,
    part,
    calls: [],
    machines: [],
    limited: kind === 'service' || kind === 'cache' || kind === 'database' || kind === 'queue',
    asks: kind === 'clients',
    queues: kind === 'queue',
    passes: kind === 'balancer' || kind === 'limiter' || kind === 'breaker',
    caches: kind === 'cache' || kind === 'cdn',
    hits: kind === 'cdn' ? part.hitRatio : 0,
    replicated: kind === 'database' && part.replicas > 0,
    lagMs: kind === 'database' ? part.lagMs : 0,
    work: workOf(part),
    spread: 'spread' in part && part.spread > 0 ? gamma(part.spread) : undefined,
    rare: kind === 'service' ? part.rare : 0,
    rareMs: kind === 'service' ? part.rareMs : 0,
    idle: kind === 'dns' ? part.hitRatio : 0,
    luck,
    picks,
    now,
    meter: new Meter(),
    down: 0,
    errors: kind === 'external' ? part.errors : 0,
    silent: false,
    turn: 0,
    shards: kind === 'database' ? part.shards : kind === 'cache' ? part.nodes : 0,
    shardOf: () => 0,
    primary: new Int32Array(kind === 'database' ? part.shards : kind === 'cache' ? part.nodes : 0),
    memory: undefined,
    gate: undefined,
    threw: undefined,
    notes: [],
  };
}

function workOf(part: Part): Place['work'] {
  if (part.kind === 'database') return [part.readMs, part.writeMs, part.writeMs * part.applying, 0];
  const ms = 'ms' in part ? part.ms : 0;
  return [ms, ms, ms, part.kind === 'service' ? part.connectMs : 0];
}

/** The work of one request, in ms. */
export function drawWork({ work, spread, rare, rareMs, luck }: Place, op: number): number {
  const mean = rare > 0 && op < apply && luck.strikes(rare) ? rareMs : (work[op] as number);
  return spread ? mean * draw(spread, luck.bits()) : mean;
}
