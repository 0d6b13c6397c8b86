import { random } from '../../../kit/random.ts';
import type { ComponentOf } from '../../model/components.ts';
import { PersistentConnections, firstService } from './persistent-connections.ts';
import { encodeFailure } from '../core/failure.ts';
import { Rng } from '../random/rng.ts';
import { sample, gamma } from '../random/gamma.ts';
import { hasPayload, notJudged, ownRead, read, sameKey, thinking, write } from '../core/request.ts';
import type { Dispatcher } from '../core/dispatcher.ts';
import type { OperationState } from './operation-state.ts';
import { sampleKey } from './key-distribution.ts';
import type { RunSettings } from '../core/run-settings.ts';
import type { Simulation } from '../core/simulation.ts';
import type { Request, ComponentState, Instance } from '../core/state.ts';

const exponential = gamma(1);

/** Caps the users of a closed loop, to bound memory. */
const maxUsers = 1_000_000;

/** Each clients component has this many tenant IDs. The last is that of the tenant in a `flood`. */
const tenantIds = 100_001;

/** What the active faults do to a source: a factor on its rate, the added rate of a flood, a hot key's share. */
export interface TrafficChange {
  surge: number;
  flood: number;
  hotShare: number;
}

/**
 * The source of one operation. In an open loop, arrivals are a Poisson process that ignores earlier responses. In a
 * closed loop, a fixed number of users each wait for a response, think, and send the next request.
 */
export class Clients {
  readonly component: ComponentState;
  /** The time of the next open-loop arrival. */
  nextArrival = Infinity;
  readonly operation: OperationState;
  #change: TrafficChange = { surge: 1, flood: 0, hotShare: 0 };
  readonly #sim: Simulation;
  readonly #dispatcher: Dispatcher;
  /** Mean arrivals per ms. */
  readonly rate: number;
  /** Shared by all operations of the component. */
  connections: PersistentConnections | undefined;
  readonly #config: ComponentOf<'clients'>;
  /** The period of the daily traffic curve. */
  readonly #dayMs: number;
  #tenants = 1;
  #daily = 0;
  /** 0 in an open loop. */
  #thinkMs = 0;
  readonly #arrivalRng: Rng;
  readonly #userRng: Rng;
  readonly #keyRng: Rng;
  /** The share of requests that write. */
  #writes = 0;

  constructor(
    operation: OperationState,
    sim: Simulation,
    dispatcher: Dispatcher,
    { load, seed, warmUpMs, ms }: RunSettings,
  ) {
    const { clients, perSecond, name = 'asks' } = operation.traffic;
    const rng = random(seed).fork(`${clients} ${name}`);
    const component = sim.components.find(({ id }) => id === clients) as ComponentState;
    this.component = component;
    this.operation = operation;
    this.#config = component.config as ComponentOf<'clients'>;
    this.#sim = sim;
    this.#dispatcher = dispatcher;
    this.#dayMs = warmUpMs + ms;
    this.#tenants = this.#config.tenants;
    this.#daily = this.#config.daily;
    this.rate = (perSecond * load) / 1_000;
    this.#arrivalRng = new Rng(rng.fork('when'));
    this.#keyRng = new Rng(rng.fork('what'));
    this.#writes = operation.traffic.writes;
    this.#userRng = new Rng(rng.fork('who'));
    const service = firstService(component);
    const connected = this.#config.connected * load;
    const isFirst = sim.operations.find(({ traffic }) => traffic.clients === clients) === operation;
    if (service && connected > 0 && isFirst) {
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
    const { component, operation } = this;
    const request = requests.allocate(component, operation, events.now);
    request.key = sampleKey(operation.distribution, this.#keyRng);
    request.op = this.#writes > 0 && this.#keyRng.chance(this.#writes) ? write : read;
    this.#assignUser(request);
    this.#sim.onRequestSent(request);
    if (this.connections?.sampleDisconnected())
      request.failure = encodeFailure('refused', this.connections.service.index);
    else if (component.unreliable) {
      const instance = component.instances[0] as Instance;
      if (instance.available) {
        request.serviceMs = 0;
        this.#dispatcher.admit(request, instance);
        return;
      }
      request.failure = encodeFailure('down', component.index);
    }
    this.#dispatcher.proceed(request);
  }

  /** Decides who sends a request, which can change its key. */
  #assignUser(request: Request): void {
    const { firstKey, kb, ownReads, recentWrites } = this.operation;
    const { surge, flood, hotShare } = this.#change;
    const tenants = this.#tenants;
    const rng = this.#userRng;
    request.flags = kb > 0 ? sameKey | hasPayload : sameKey;
    request.key = hotShare > 0 && rng.chance(hotShare) ? firstKey : firstKey + request.key;
    if (ownReads > 0 && rng.chance(ownReads) && recentWrites.assign(request, this.#sim.events.now, rng))
      request.flags |= ownRead;
    request.tenant = this.component.index * tenantIds;
    if (flood > 0 && rng.chance(flood / (surge + flood))) {
      request.tenant += tenantIds - 1;
      request.flags |= notJudged;
    } else if (tenants > 1) request.tenant += Math.floor(rng.fraction() * tenants);
  }

  onResponse(): void {
    if (this.#thinkMs > 0) this.#think();
  }

  /** The next arrival is resampled at the new rate. */
  changeTraffic(change: TrafficChange): void {
    this.#change = change;
    if (this.#config.thinkMs === undefined) this.#scheduleArrival(this.#sim.events.now);
  }

  #think(): void {
    const { events, requests } = this.#sim;
    const user = requests.allocate(this.component, this.operation, events.now);
    user.state = thinking;
    const factor = this.#change.surge + this.#change.flood;
    const ms = (this.#thinkMs * sample(exponential, this.#arrivalRng.uint32())) / Math.max(factor, 1e-6);
    events.schedule(events.now + ms, user.id);
  }

  #scheduleArrival(now: number): void {
    const daily = this.#daily;
    const { surge, flood } = this.#change;
    const rate = this.rate * (surge + flood) * (daily === 0 ? 1 : 1 + daily * dailyCurve(now / this.#dayMs));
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
