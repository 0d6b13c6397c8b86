import type { Random } from '../../kit/random.ts';
import type { PartOf } from '../model/parts.ts';
import { Connections, firstService } from './connections.ts';
import { failureOf } from './failure.ts';
import { Luck } from './rng.ts';
import type { Place } from './part-state.ts';
import { draw, gamma } from './quantiles.ts';
import { thinking } from './visits.ts';
import type { Traffic } from './traffic.ts';
import { Wishes } from './workload.ts';
import type { World } from './world.ts';

const exponential = gamma(1);

/** A closed loop has no more people than this, so that they fit into memory. */
const mostPeople = 1_000_000;

/** How much is asked for. */
export interface Demand {
  load: number;
  /** How long the day of the run is. */
  dayMs: number;
  luck: Random;
}

/**
 * People who ask for something. In an open loop, requests come at random and whatever becomes of those before; in a closed
 * one, so many people wait for an answer, think and ask again.
 */
export class Clients {
  readonly place: Place;
  /** When the next request of an open loop comes. */
  next = Infinity;
  /** While it lasts, requests come so many times as often. */
  surge = 1;
  readonly #world: World;
  readonly #traffic: Traffic;
  /** Requests that come in a ms, on average. */
  readonly rate: number;
  /** What they hold open, if they do. */
  readonly connections: Connections | undefined;
  readonly #part: PartOf<'clients'>;
  readonly #dayMs: number;
  #thinkMs = 0;
  readonly #whenLuck: Luck;
  readonly #wishes: Wishes;

  constructor(place: Place, world: World, traffic: Traffic, { load, dayMs, luck }: Demand) {
    this.place = place;
    this.#part = place.part as PartOf<'clients'>;
    this.#world = world;
    this.#traffic = traffic;
    this.#dayMs = dayMs;
    this.rate = (this.#part.perSecond * load) / 1_000;
    this.#whenLuck = new Luck(luck.fork('when'));
    this.#wishes = new Wishes(world.popularity, this.#part.writes, new Luck(luck.fork('what')));
    const service = firstService(place);
    const connected = this.#part.connected * load;
    if (service && connected > 0) {
      this.connections = new Connections(world, place, service, connected, new Luck(luck.fork('where')));
    }
  }

  /** Begins to ask: the next request of an open loop is due, or everybody in a closed one begins to think. */
  start(): void {
    const { thinkMs } = this.#part;
    if (thinkMs === undefined) {
      this.#draw(0);
      return;
    }
    const people = Math.min(mostPeople, Math.max(1, Math.round(this.rate * thinkMs)));
    this.#thinkMs = people / this.rate; // so many people are a whole number, and yet ask as often as they should
    for (let i = 0; i < people; i += 1) this.#think();
  }

  /** The next request of an open loop comes. */
  arrive(): void {
    const now = this.next;
    this.#draw(now);
    this.ask();
  }

  /** Asks for something, now. */
  ask(): void {
    const { agenda, visits } = this.#world;
    this.#world.onAsk();
    const request = visits.make(this.place, agenda.now);
    this.#wishes.fillIn(request);
    if (this.connections?.isMissing()) request.failure = failureOf('refused', this.connections.service.index);
    this.#traffic.proceed(request);
  }

  /** Whoever has an answer in a closed loop thinks about it. */
  onAnswer(): void {
    if (this.#part.thinkMs !== undefined) this.#think();
  }

  /** A surge begins or ends: what comes next comes at the new rate. */
  setSurge(times: number): void {
    this.surge = times;
    if (this.#part.thinkMs === undefined) this.#draw(this.#world.agenda.now);
  }

  #think(): void {
    const { agenda, visits } = this.#world;
    const person = visits.make(this.place, agenda.now);
    person.stage = thinking;
    const ms = (this.#thinkMs * draw(exponential, this.#whenLuck.bits())) / Math.max(this.surge, 1e-6);
    agenda.add(agenda.now + ms, person.id);
  }

  #draw(now: number): void {
    const { daily } = this.#part;
    const rate = this.rate * this.surge * (daily === 0 ? 1 : 1 + daily * wave(now / this.#dayMs));
    this.next = rate > 0 ? now + draw(exponential, this.#whenLuck.bits()) / rate : Infinity;
  }
}

/** From -1 at midnight to 1 at noon, as round as a sine, of which browsers have different ones. */
function wave(day: number): number {
  const hour = day - Math.floor(day);
  const fromNoon = Math.abs(hour - 0.5);
  return fromNoon < 0.25 ? 1 - 16 * fromNoon * fromNoon : 16 * (0.5 - fromNoon) * (0.5 - fromNoon) - 1;
}
