import type { Random } from '../../../kit/random.ts';
import type { ComponentOf } from '../../model/components.ts';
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

/** Caps the users of a closed loop, to bound memory. */
const maxUsers = 1_000_000;

interface ClientOptions {
  load: number;
  /** The period of the daily traffic curve. */
  dayMs: number;
  rng: Random;
}

/**
 * A source of requests. In an open loop, arrivals are a Poisson process that ignores earlier responses. In a
 * closed loop, a fixed number of users each wait for a response, think, and send the next request.
 */
export class Clients {
  readonly component: ComponentState;
  /** The time of the next open-loop arrival. */
  nextArrival = Infinity;
  /** Multiplies the arrival rate during a surge. */
  surge = 1;
  readonly #sim: Simulation;
  readonly #dispatcher: Dispatcher;
  /** Mean arrivals per ms. */
  readonly rate: number;
  readonly connections: PersistentConnections | undefined;
  readonly #config: ComponentOf<'clients'>;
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
    this.#config = component.config as ComponentOf<'clients'>;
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

  /** Schedules the first open-loop arrival, or starts the think time of every closed-loop user. */
  start(): void {
    const { thinkMs } = this.#config;
    if (thinkMs === undefined) {
      this.#scheduleArrival(0);
      return;
    }
    const users = Math.min(maxUsers, Math.max(1, Math.round(this.rate * thinkMs)));
    this.#thinkMs = users / this.rate; // corrects for the rounding of `users`, to preserve the rate
    for (let i = 0; i < users; i += 1) this.#think();
  }

  /** Handles an open-loop arrival. */
  arrive(): void {
    const now = this.nextArrival;
    this.#scheduleArrival(now);
    this.send();
  }

  send(): void {
    const { events, requests } = this.#sim;
    this.#sim.onRequestSent();
    const request = requests.allocate(this.component, events.now);
    this.#workload.assign(request);
    if (this.connections?.sampleDisconnected())
      request.failure = encodeFailure('refused', this.connections.service.index);
    this.#dispatcher.proceed(request);
  }

  onResponse(): void {
    if (this.#config.thinkMs !== undefined) this.#think();
  }

  /** Starts or ends a surge. The next arrival is resampled at the new rate. */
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

/**
 * From -1 at midnight to 1 at noon. Approximates a sine with parabolas, because `Math.sin` differs between
 * browsers.
 */
function dailyCurve(day: number): number {
  const timeOfDay = day - Math.floor(day);
  const fromNoon = Math.abs(timeOfDay - 0.5);
  return fromNoon < 0.25 ? 1 - 16 * fromNoon * fromNoon : 16 * (0.5 - fromNoon) * (0.5 - fromNoon) - 1;
}
