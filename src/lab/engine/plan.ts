import type { Random } from '../../kit/random.ts';
import type { Design } from '../model/design.ts';
import type { OwnPart } from '../model/own.ts';
import { machineCount, policies } from '../model/kinds.ts';
import type { Part } from '../model/parts.ts';
import { Agenda } from './event-queue.ts';
import { equip } from './equip.ts';
import { Luck } from './rng.ts';
import { Limits } from './limits.ts';
import { Machine, type Model } from './machine.ts';
import { OwnQueue } from './own-queue.ts';
import { always, makePlace, missed, type Call, type Place } from './part-state.ts';
import { Pool } from './pool.ts';
import { zipf, type Popularity } from './popularity.ts';
import { read, Visits, write } from './visits.ts';
import type { World } from './world.ts';

/** Makes the world of a run from a design: its parts, machines and calls, with nobody in it yet. */
export function plan(design: Design, luck: Random, own: Readonly<Record<string, OwnPart>>): World {
  const agenda = new Agenda();
  const visits = new Visits();
  const limits = new Limits();
  const popularity = popularityOf(Object.values(design.parts));
  const places = Object.entries(design.parts).map(([id, part], index) =>
    makePlace(id, part, index, {
      luck: new Luck(luck.fork(id)),
      picks: new Luck(luck.fork(`${id} picks`)),
      now: () => agenda.now,
    }),
  );
  const dropping = new Set(
    places.flatMap(({ part }) => part.calls.filter((call) => call.cancels)).map(({ to }) => to),
  );
  for (const place of places) {
    const { id, meter, now } = place;
    const { count, cores, slots, queue } = machinesOf(place.part);
    const makeQueue = place.queues ? own[id]?.queue : undefined;
    const front = makeQueue && new OwnQueue(place, () => makeQueue({ now }));
    const model = { agenda, visits, meter, cores, slots, queue, drops: dropping.has(id), own: front };
    for (let index = 0; index < count; index += 1) place.machines.push(new Machine(index, model));
    place.calls.push(...callsOf(place, places, limits));
    equip(place, own[id], popularity.keys);
  }
  const nothing = (): void => undefined;
  return {
    agenda,
    visits,
    limits,
    places,
    popularity,
    onAsk: nothing,
    onEnd: nothing,
    onAwake: nothing,
    onLate: nothing,
    onReturn: nothing,
    onSettle: () => true,
  };
}

/** All clients choose among the same keys. */
function popularityOf(parts: readonly Part[]): Popularity {
  const clients = parts.filter((part) => part.kind === 'clients');
  const { keys, skew } = clients.reduce((one, other) => (other.keys > one.keys ? other : one));
  return zipf(keys, skew);
}

/** How many machines a part has, and what each can do at once. */
function machinesOf(part: Part): Pick<Model, 'cores' | 'slots' | 'queue'> & { count: number } {
  if (part.kind === 'queue')
    return { count: 1, cores: part.workers, slots: part.workers, queue: part.places };
  // What has no cores is never full: nobody asks for them.
  if (!('cores' in part)) return { count: 1, cores: 1, slots: 1, queue: 0 };
  const { cores, slots, queue } = part;
  return { count: machineCount(part), cores, slots, queue };
}

/** The calls of a part that has its machines. */
function callsOf(from: Place, places: readonly Place[], limits: Limits): Call[] {
  const { calls } = from.part;
  return calls.map((call, index) => {
    const whole = Math.floor(call.times);
    const { pool } = call;
    const to = places.find(({ id }) => id === call.to);
    if (!to)
      throw new TypeError(`\`${from.id}\` calls \`${call.to}\`, which is no part: check the design first`);
    return {
      from,
      to,
      when: { read, write, always, miss: missed }[call.when],
      op: call.as === undefined ? -1 : call.as === 'write' ? write : read,
      times: whole,
      more: call.times - whole,
      together: call.together,
      size: call.size,
      limit: limits.of(call.timeoutMs),
      tries: call.tries,
      backoffMs: call.backoffMs,
      tokens: 10,
      budget: call.budget ?? -1,
      pools: pool === undefined ? undefined : from.machines.map(() => new Pool(pool)),
      policy: policies.indexOf(from.part.kind === 'balancer' ? from.part.policy : 'round-robin'),
      filled: call.times <= 1 && calls[index + 1]?.when === 'miss',
    };
  });
}
