import type { Luck } from './rng.ts';
import type { Machine } from './machine.ts';
import type { Place } from './part-state.ts';
import { inTurn } from './routing.ts';
import { connect, returning, type Visit } from './visits.ts';
import type { World } from './world.ts';

/** So many come back at a time; if there are more, each of them stands for several. */
const mostRecords = 200_000;

/** Whoever is not let in tries again: after up to so many ms at first, and up to so many in the end. */
const [shortestPause, longestPause] = [1_000, 32_000];

/** Passed on the way to the service that holds the connections. */
const between: readonly Place['part']['kind'][] = ['balancer', 'limiter', 'breaker', 'dns', 'cdn'];

/** Connections that clients keep open at the first service that they come to, busy or not. */
export class Connections {
  /** Clients without a connection, as a share of all. */
  #missing = 0;
  readonly service: Place;
  /** Index of the clients, by which their records are known. */
  readonly #clients: number;
  readonly #world: World;
  readonly #luck: Luck;
  readonly #wanted: number;
  /** By machine of the service: those that it has let in, and how many of them are ready to be used. */
  readonly #open: Float64Array;
  readonly #ready: Float64Array;
  /** How many clients a record stands for. */
  #batch = 1;

  constructor(world: World, clients: Place, service: Place, wanted: number, luck: Luck) {
    this.#world = world;
    this.#clients = clients.index;
    this.service = service;
    this.#wanted = wanted;
    this.#luck = luck;
    this.#open = new Float64Array(service.machines.length);
    this.#ready = new Float64Array(service.machines.length);
    const each = wanted / service.machines.length;
    for (const machine of service.machines) {
      const held = Math.min(each, this.#room(machine));
      this.#add(machine, held);
      this.#ready[machine.index] = held;
    }
    this.#count();
  }

  /** Whether the client who asks now happens to have no connection. */
  isMissing(): boolean {
    return this.#missing > 0 && this.#luck.strikes(this.#missing);
  }

  /** A machine is dead: all its clients come back at once. */
  lose(machine: Machine): void {
    const { agenda, visits } = this.#world;
    const lost = this.#open[machine.index] ?? 0;
    if (lost === 0) return;
    this.#add(machine, -lost);
    this.#ready[machine.index] = 0;
    this.#count();
    this.#batch = Math.max(this.#batch, Math.ceil(lost / mostRecords));
    for (let left = lost; left > 0; left -= this.#batch) {
      const client = visits.make(this.service, agenda.now);
      client.key = this.#clients;
      client.op = connect;
      client.stage = returning;
      agenda.add(agenda.now, client.id);
    }
  }

  /** A client asks the next machine that has room for a connection. */
  come(client: Visit): void {
    const machine = this.#next();
    client.work = this.service.work[connect] * this.#batch;
    if (machine?.enter(client)) this.#add(machine, this.#batch);
    else this.#pause(client);
  }

  /** A client has its connection, or failed to get one and tries again. Then its record is not over. */
  settle(client: Visit): boolean {
    const { machine } = client;
    if (!machine) return true; // the machine died meanwhile, and somebody else stands for those whom it lost
    if (client.failure !== 0) {
      this.#add(machine, -this.#batch);
      this.#pause(client);
      return false;
    }
    this.#ready[machine.index] = Math.min(
      this.#open[machine.index] as number,
      (this.#ready[machine.index] as number) + this.#batch,
    );
    this.#count();
    return true;
  }

  #pause(client: Visit): void {
    const { agenda } = this.#world;
    const tries = client.tries++;
    const longest = Math.min(longestPause, shortestPause * (1 << Math.min(tries - 1, 5)));
    client.stage = returning;
    client.machine = undefined;
    client.failure = 0;
    agenda.add(agenda.now + this.#luck.fraction() * longest, client.id);
  }

  #next(): Machine | undefined {
    for (let left = this.service.machines.length; left > 0; left -= 1) {
      const machine = inTurn(this.service);
      if (machine.up && this.#room(machine) >= this.#batch) return machine;
    }
    return undefined;
  }

  #room({ connected }: Machine): number {
    const { part } = this.service;
    return (part.kind === 'service' ? part.connections : 0) - connected;
  }

  #add(machine: Machine, clients: number): void {
    (this.#open[machine.index] as number) += clients;
    machine.connected += clients;
  }

  #count(): void {
    const ready = this.#ready.reduce((sum, held) => sum + held, 0);
    this.#missing = Math.max(0, 1 - ready / this.#wanted);
  }
}

/** The service that holds the connections of clients, if there is one. */
export function firstService(clients: Place): Place | undefined {
  let at: Place | undefined = clients.calls[0]?.to;
  while (at && between.includes(at.part.kind)) at = at.calls[0]?.to;
  return at?.part.kind === 'service' ? at : undefined;
}
