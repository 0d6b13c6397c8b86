import type { Random } from '../../../kit/random.ts';
import type { PartOf } from '../../model/parts.ts';
import { PersistentConnections, firstService } from './persistent-connections.ts';
import { encodeFailure } from '../core/failure.ts';
import { Rng } from '../random/rng.ts';
import type { ComponentState } from '../components/component-state.ts';
import { sample, gamma } from '../random/gamma.ts';
import { thinking } from '../core/request.ts';
import type { Dispatcher } from '../core/dispatcher.ts';
import { Workload } from './workload.ts';
import type { Simulation } from '../core/simulation.ts';

const exponential = gamma(1);

/** A closed loop has no more people than this, so that they fit into memory. */
const maxUsers = 1_000_000;

/** How much is asked for. */
export interface ClientOptions {
  load: number;
  /** How long the day of the run is. */
  dayMs: number;
  rng: Random;
}

/**
 * People who ask for something. In an open loop, requests come at random and whatever becomes of those before; in a closed
 * one, so many people wait for an answer, think and ask again.
 */
export class Clients {
  readonly component: ComponentState;
  /** When the next request of an open loop comes. */
  nextArrival = Infinity;
  /** While it lasts, requests come so many times as often. */
  surge = 1;
  readonly #sim: Simulation;
  readonly #dispatcher: Dispatcher;
  /** Requests that come in a ms, on average. */
  readonly rate: number;
  /** What they hold open, if they do. */
  readonly connections: PersistentConnections | undefined;
  readonly #config: PartOf<'clients'>;
  readonly #dayMs: number;
  #thinkMs = 0;
  readonly #arrivalRng: Rng;
  readonly #workload: Workload;

  constructor(
    component: ComponentState,
    sim: Simulation,
    dispatcher: Dispatcher,
    { load, dayMs, rng }: ClientOptions,
  ) {
    this.component = component;
    this.#config = component.config as PartOf<'clients'>;
    this.#sim = sim;
    this.#dispatcher = dispatcher;
    this.#dayMs = dayMs;
    this.rate = (this.#config.perSecond * load) / 1_000;
    this.#arrivalRng = new Rng(rng.fork('when'));
    this.#workload = new Workload(sim.keyDistribution, this.#config.writes, new Rng(rng.fork('what')));
    const service = firstService(component);
    const connected = this.#config.connected * load;
    if (service && connected > 0) {
      this.connections = new PersistentConnections(
        sim,
        component,
        service,
        connected,
        new Rng(rng.fork('where')),
      );
    }
  }

  /** Begins to ask: the next request of an open loop is due, or everybody in a closed one begins to think. */
  start(): void {
    const { thinkMs } = this.#config;
    if (thinkMs === undefined) {
      this.#scheduleArrival(0);
      return;
    }
    const users = Math.min(maxUsers, Math.max(1, Math.round(this.rate * thinkMs)));
    this.#thinkMs = users / this.rate; // so many people are a whole number, and yet ask as often as they should
    for (let i = 0; i < users; i += 1) this.#think();
  }

  /** The next request of an open loop comes. */
  arrive(): void {
    const now = this.nextArrival;
    this.#scheduleArrival(now);
    this.send();
  }

  /** Asks for something, now. */
  send(): void {
    const { events, requests } = this.#sim;
    this.#sim.onRequestSent();
    const request = requests.allocate(this.component, events.now);
    this.#workload.assign(request);
    if (this.connections?.sampleDisconnected())
      request.failure = encodeFailure('refused', this.connections.service.index);
    this.#dispatcher.proceed(request);
  }

  /** Whoever has an answer in a closed loop thinks about it. */
  onResponse(): void {
    if (this.#config.thinkMs !== undefined) this.#think();
  }

  /** A surge begins or ends: what comes next comes at the new rate. */
  setSurge(times: number): void {
    this.surge = times;
    if (this.#config.thinkMs === undefined) this.#scheduleArrival(this.#sim.events.now);
  }

  #think(): void {
    const { events, requests } = this.#sim;
    const user = requests.allocate(this.component, events.now);
    user.state = thinking;
    const ms = (this.#thinkMs * sample(exponential, this.#arrivalRng.uint32())) / Math.max(this.surge, 1e-6);
    events.schedule(events.now + ms, user.id);
  }

  #scheduleArrival(now: number): void {
    const { daily } = this.#config;
    const rate = this.rate * this.surge * (daily === 0 ? 1 : 1 + daily * dailyCurve(now / this.#dayMs));
    this.nextArrival = rate > 0 ? now + sample(exponential, this.#arrivalRng.uint32()) / rate : Infinity;
  }
}

/** From -1 at midnight to 1 at noon, as round as a sine, of which browsers have different ones. */
function dailyCurve(day: number): number {
  const timeOfDay = day - Math.floor(day);
  const fromNoon = Math.abs(timeOfDay - 0.5);
  return fromNoon < 0.25 ? 1 - 16 * fromNoon * fromNoon : 16 * (0.5 - fromNoon) * (0.5 - fromNoon) - 1;
}
