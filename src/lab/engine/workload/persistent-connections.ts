import { machineCount } from '../../model/kinds.ts';
import type { Rng } from '../random/rng.ts';
import { nextInRotation } from '../core/routing.ts';
import { connect, reconnecting } from '../core/request.ts';
import type { Simulation } from '../core/simulation.ts';
import type { OperationState } from './operation-state.ts';
import type { Request, ComponentState, Instance } from '../core/state.ts';

/** Caps the request records of a reconnect storm. Above it, one record stands for several clients. */
const maxRecords = 200_000;

/** The range of the exponential backoff after a rejected connection. */
const initialBackoffMs = 1_000;
const maxBackoffMs = 32_000;

/** Long-lived connections, idle or not, between clients and the first service that they reach. */
export class PersistentConnections {
  #disconnectedShare = 0;
  readonly service: ComponentState;
  /** The component index of the clients. A reconnect request carries it as its `key`. */
  readonly #clientsIndex: number;
  readonly #sim: Simulation;
  readonly #rng: Rng;
  readonly #total: number;
  /** Per instance: the accepted connections, and those whose handshake is complete. */
  readonly #open: Float64Array;
  readonly #ready: Float64Array;
  #clientsPerRecord = 1;

  constructor(sim: Simulation, clients: ComponentState, service: ComponentState, total: number, rng: Rng) {
    this.#sim = sim;
    this.#clientsIndex = clients.index;
    this.service = service;
    this.#total = total;
    this.#rng = rng;
    this.#open = new Float64Array(service.instances.length);
    this.#ready = new Float64Array(service.instances.length);
    const initialCount = machineCount(service.config);
    const perInstance = total / initialCount;
    for (const instance of service.instances.slice(0, initialCount)) {
      const held = Math.min(perInstance, this.#spareCapacity(instance));
      this.#add(instance, held);
      this.#ready[instance.index] = held;
    }
    this.#updateDisconnectedShare();
  }

  /** Samples whether the client that sends the current request is disconnected. */
  sampleDisconnected(): boolean {
    return this.#disconnectedShare > 0 && this.#rng.chance(this.#disconnectedShare);
  }

  /** An instance has crashed: all its clients reconnect immediately. */
  disconnect(instance: Instance): void {
    const { events, requests } = this.#sim;
    const lost = this.#open[instance.index] ?? 0;
    if (lost === 0) return;
    this.#add(instance, -lost);
    this.#ready[instance.index] = 0;
    this.#updateDisconnectedShare();
    this.#clientsPerRecord = Math.max(this.#clientsPerRecord, Math.ceil(lost / maxRecords));
    for (let left = lost; left > 0; left -= this.#clientsPerRecord) {
      const client = requests.allocate(this.service, this.#sim.operations[0] as OperationState, events.now);
      client.key = this.#clientsIndex;
      client.op = connect;
      client.state = reconnecting;
      events.schedule(events.now, client.id);
    }
  }

  /** Sends a client to the next instance with spare connection capacity. */
  reconnect(client: Request): void {
    const instance = this.#nextWithCapacity();
    client.serviceMs = this.service.serviceMs[connect] * this.#clientsPerRecord;
    if (instance?.admit(client)) this.#add(instance, this.#clientsPerRecord);
    else this.#backOff(client);
  }

  /** Completes a handshake. Returns false if it failed and the record is still needed for a retry. */
  finishConnect(client: Request): boolean {
    const { instance } = client;
    if (!instance) return true; // the instance crashed meanwhile; `disconnect` made new records for its clients
    if (client.failure !== 0) {
      this.#add(instance, -this.#clientsPerRecord);
      this.#backOff(client);
      return false;
    }
    this.#ready[instance.index] = Math.min(
      this.#open[instance.index] as number,
      (this.#ready[instance.index] as number) + this.#clientsPerRecord,
    );
    this.#updateDisconnectedShare();
    return true;
  }

  #backOff(client: Request): void {
    const { events } = this.#sim;
    const attempt = client.attempt++;
    const maxMs = Math.min(maxBackoffMs, initialBackoffMs * (1 << Math.min(attempt - 1, 5)));
    client.state = reconnecting;
    client.instance = undefined;
    client.failure = 0;
    events.schedule(events.now + this.#rng.fraction() * maxMs, client.id);
  }

  #nextWithCapacity(): Instance | undefined {
    for (let left = this.service.running.length; left > 0; left -= 1) {
      const instance = nextInRotation(this.service, this.service.running);
      if (instance.up && this.#spareCapacity(instance) >= this.#clientsPerRecord) return instance;
    }
    return undefined;
  }

  #spareCapacity({ connections }: Instance): number {
    const { config } = this.service;
    return (config.kind === 'service' ? config.connections : 0) - connections;
  }

  #add(instance: Instance, clients: number): void {
    (this.#open[instance.index] as number) += clients;
    instance.connections += clients;
  }

  #updateDisconnectedShare(): void {
    const ready = this.#ready.reduce((sum, held) => sum + held, 0);
    this.#disconnectedShare = Math.max(0, 1 - ready / this.#total);
  }
}

/** The service that holds the connections of clients, if there is one. */
export function firstService(clients: ComponentState): ComponentState | undefined {
  let current: ComponentState | undefined = clients.calls[0]?.to;
  while (current?.isPassedThrough) current = current.calls[0]?.to;
  return current?.config.kind === 'service' ? current : undefined;
}
