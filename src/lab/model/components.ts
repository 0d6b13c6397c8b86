import { z } from '../../domain/zod.ts';
import { callSchema, clientCallSchema } from './call.ts';
import { balancerPolicies } from './kinds.ts';

/** An editable setting. `title` is its label in the form, and `unit` follows the number. */
const amount = (title: string, unit: string, min: number, max: number, defaultValue: number) =>
  z.number().min(min).max(max).default(defaultValue).meta({ title, unit });
const count = (title: string, min: number, max: number, defaultValue: number) =>
  z.int().min(min).max(max).default(defaultValue).meta({ title, unit: '' });
const share = (title: string, defaultValue: number) => amount(title, 'share', 0, 1, defaultValue);

const common = {
  title: z
    .string()
    .min(2)
    .max(28)
    .optional()
    .describe('its name in the picture; without it, that of its kind'),
  calls: z.array(callSchema).default([]).describe('what it asks of others for each request, in this order'),
};

/** The coefficient of variation of the service time, which follows a gamma distribution. */
const spread = amount('spread of the work', 'deviations to a mean', 0, 4, 1);

/** The capacity of an instance: it serves one request per core and holds one per slot. */
const capacity = (cores: number, slots: number, queue: number) => ({
  cores: count('cores', 1, 128, cores),
  slots: count('slots', 1, 1_000_000, slots).describe(
    'threads or connections: requests that are in progress',
  ),
  queue: count('places in the queue', 0, 10_000_000, queue).describe('a request that finds none is refused'),
});

/** The settings of each kind of component. Shares are from 0 to 1. */
export const componentSchemas = {
  clients: z.strictObject({
    ...common,
    kind: z.literal('clients'),
    calls: z.array(clientCallSchema).min(1),
    perSecond: amount('requests', '/s', 0.01, 10_000_000, 100).describe('at a load of ×1'),
    writes: share('writes', 0).describe('the others are reads'),
    keys: count('keys', 1, 10_000_000, 100_000).describe('different things that are asked for'),
    skew: amount('skew of their popularity', '', 0, 2, 1).describe(
      'the exponent of Zipf’s law; 0: all alike',
    ),
    thinkMs: z
      .number()
      .min(1)
      .max(600_000)
      .optional()
      .meta({ title: 'time to think', unit: 'ms' })
      .describe('a closed loop: people ask again so long after an answer, as many as make `perSecond`'),
    daily: share('swing of the day', 0).describe('the run is a day, whose busiest hour has so much more'),
    connected: count('open connections', 0, 100_000_000, 0).describe('held at a load of ×1, busy or not'),
  }),
  dns: z.strictObject({
    ...common,
    kind: z.literal('dns'),
    ms: amount('look-up', 'ms', 0, 10_000, 20),
    hitRatio: share('known already', 0.9),
  }),
  cdn: z.strictObject({
    ...common,
    kind: z.literal('cdn'),
    ms: amount('way to the edge', 'ms', 0, 10_000, 10),
    hitRatio: share('hit ratio', 0.6).describe('what it does not have, it calls for'),
    kb: amount('an answer’s size', 'kB', 0, 1_000_000, 10),
  }),
  balancer: z.strictObject({
    ...common,
    kind: z.literal('balancer'),
    ms: amount('time', 'ms', 0, 1_000, 0.3),
    policy: z.enum(balancerPolicies).default('round-robin').meta({ title: 'policy', unit: '' }),
  }),
  service: z.strictObject({
    ...common,
    kind: z.literal('service'),
    instances: count('instances', 1, 10_000, 1),
    ms: amount('work', 'ms', 0, 60_000, 1),
    spread,
    rare: share('rare long requests', 0).describe('which take `rareMs` instead: one export among page views'),
    rareMs: amount('work for a rare one', 'ms', 0, 600_000, 1_000),
    ...capacity(2, 100, 100),
    connections: count('open connections', 1, 10_000_000, 50_000).describe('that an instance can hold'),
    connectMs: amount('work for a new connection', 'ms', 0, 1_000, 5),
  }),
  cache: z.strictObject({
    ...common,
    kind: z.literal('cache'),
    nodes: count('nodes', 1, 10_000, 1).describe('each has its share of the keys'),
    entries: count('entries', 1, 10_000_000, 10_000).describe(
      'in each node; the least recently used goes first',
    ),
    ttlMs: z
      .number()
      .min(1)
      .max(1e9)
      .optional()
      .meta({ title: 'life of an entry', unit: 'ms' })
      .describe('without it, entries live until they are pushed out or written'),
    ms: amount('work', 'ms', 0, 1_000, 0.01),
    spread,
    ...capacity(1, 10_000, 0),
  }),
  database: z.strictObject({
    ...common,
    kind: z.literal('database'),
    shards: count('shards', 1, 10_000, 1).describe('each has its share of the keys'),
    replicas: count('replicas', 0, 100, 0).describe('of each shard; they answer the reads'),
    readMs: amount('work for a read', 'ms', 0, 60_000, 0.2),
    writeMs: amount('work for a write', 'ms', 0, 60_000, 0.5),
    spread,
    ...capacity(4, 100, 0),
    lagMs: amount('way to a replica', 'ms', 0, 600_000, 10),
    applying: amount('work to apply a write', 'writes', 0, 1, 0.3).describe('on a replica'),
    failoverMs: amount('time to promote a replica', 'ms', 0, 600_000, 30_000),
  }),
  queue: z.strictObject({
    ...common,
    kind: z.literal('queue'),
    places: count('places', 0, 100_000_000, 10_000_000).describe('accepted at once, done later'),
    workers: count('workers', 1, 100_000, 1).describe('each has a core and does one message at a time'),
    ms: amount('work', 'ms', 0, 60_000, 1),
    spread,
    tries: count('tries', 1, 100, 3).describe('a message whose work fails goes to the end of the queue'),
  }),
  limiter: z.strictObject({
    ...common,
    kind: z.literal('limiter'),
    perSecond: amount('requests allowed', '/s', 0.01, 10_000_000, 1_000),
    burst: count('at once', 1, 10_000_000, 100),
  }),
  breaker: z.strictObject({
    ...common,
    kind: z.literal('breaker'),
    errors: share('opens at', 0.5).describe('of the last calls'),
    window: count('last calls', 1, 10_000, 20),
    openMs: amount('stays open', 'ms', 1, 600_000, 5_000),
  }),
  external: z.strictObject({
    ...common,
    kind: z.literal('external'),
    ms: amount('time', 'ms', 0, 600_000, 100),
    spread,
    errors: share('errors', 0.001),
  }),
  'object-store': z.strictObject({
    ...common,
    kind: z.literal('object-store'),
    ms: amount('time', 'ms', 0, 600_000, 30),
    spread,
    kb: amount('an object’s size', 'kB', 0, 1e9, 100),
  }),
} as const;

export const componentSchema = z.discriminatedUnion(
  'kind',
  [
    componentSchemas.clients,
    componentSchemas.dns,
    componentSchemas.cdn,
    componentSchemas.balancer,
    componentSchemas.service,
    componentSchemas.cache,
    componentSchemas.database,
    componentSchemas.queue,
    componentSchemas.limiter,
    componentSchemas.breaker,
    componentSchemas.external,
    componentSchemas['object-store'],
  ],
  `must be one of \`${Object.keys(componentSchemas).join('`, `')}\``,
);
export type Component = z.infer<typeof componentSchema>;
export type ComponentKind = Component['kind'];
export type ComponentOf<K extends ComponentKind> = Extract<Component, { kind: K }>;
