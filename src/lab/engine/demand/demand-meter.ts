/**
 * Measures demand. An overloaded run cannot: its requests are rejected or time out before they have made all their
 * calls, and are then retried. So the run is repeated with this meter, on machines at which nothing has to wait.
 */
import { QueueingInstance, type InstanceSpec } from '../components/instance.ts';
import { replicaWrite, strongRead, write } from '../core/request.ts';
import type { DemandProbe, RunProgress } from '../core/simulation.ts';
import type { ComponentState, Instance, Request } from '../core/state.ts';
import { WorkLog, type ResourceWork, type WorkLabel } from './work-log.ts';

/** Describes a request as work for its component, and as a call that its caller waits for. */
export interface Labels {
  work(request: Request): WorkLabel;
  wait(request: Request): WorkLabel;
}

/** What the traffic has asked of one component. The arrays are by interval. */
export interface Usage {
  component: ComponentState;
  cpu: WorkLog;
  network: WorkLog;
  /** Services and queues: the time that their requests spend on their own work and on each call. */
  held: WorkLog;
  /** The requests or batches that have arrived, and those that were started. */
  arrived: number[];
  started: number[];
  /** The instances or workers that a fault has taken. Of a database, the most in one shard. */
  lost: number[];
  /** Whether a fault slows any of its machines down. */
  isSlowed: boolean[];
}

const replication: WorkLabel = { name: 'Applying the primary’s writes' };

/** The factor on the service times of an instant database. Time must still pass for a handler that polls. */
const instantFactor = 0.01;

export class DemandMeter implements DemandProbe {
  readonly usages = new Map<ComponentState, Usage>();
  /** Instant databases leave no time for conflicts, so that handlers do not repeat their writes. */
  readonly hasInstantDatabases: boolean;
  readonly #labels: Labels;
  #progress: RunProgress | undefined;

  constructor(labels: Labels, hasInstantDatabases = false) {
    this.#labels = labels;
    this.hasInstantDatabases = hasInstantDatabases;
  }

  get progress(): RunProgress {
    if (!this.#progress) throw new Error('The run has not started');
    return this.#progress;
  }

  /** A queue keeps its workers, because their number decides how it batches messages and smooths bursts. */
  createInstance(index: number, spec: InstanceSpec, { isQueue }: ComponentState): Instance {
    const limits = isQueue ? { maxBacklog: Infinity } : { cores: 1e9, slots: 1e9, locksRows: false };
    return new MeteredInstance(index, { ...spec, ...limits }, this);
  }

  start(progress: RunProgress, intervals: number): void {
    const { sim, from, intervalMs } = progress;
    this.#progress = progress;
    for (const component of sim.components.filter(({ hasCores }) => hasCores)) {
      this.usages.set(component, {
        component,
        cpu: new WorkLog(intervals),
        network: new WorkLog(intervals),
        held: new WorkLog(intervals),
        arrived: [],
        started: [],
        lost: [],
        isSlowed: [],
      });
    }
    for (let interval = 0; interval < intervals; interval += 1) {
      sim.actions.at(from + (interval + 0.5) * intervalMs, () => {
        for (const { component, lost, isSlowed } of this.usages.values()) {
          lost.push(countLost(component));
          isSlowed.push(component.instances.some(({ slowdown }) => slowdown > 1));
        }
      });
    }
  }

  count({ component }: Request, event: 'arrived' | 'started'): void {
    const counts = this.usages.get(component)?.[event];
    const interval = this.#interval;
    if (counts && interval >= 0) counts[interval] = (counts[interval] ?? 0) + 1;
  }

  recordService(request: Request, machine: Instance): void {
    const usage = this.usages.get(request.component);
    const ms = request.serviceMs * machine.slowdown;
    this.#record(usage?.cpu, request, machine, ms, this.#labels.work);
    if (request.component.shards === 0) this.#record(usage?.held, request, machine, ms, this.#labels.work);
  }

  recordTransfer(request: Request, machine: Instance, ms: number): void {
    this.#record(this.usages.get(request.component)?.network, request, machine, ms, this.#labels.work);
  }

  recordWait(request: Request, caller: ComponentState): void {
    const ms = caller.now() - request.arrivedAt;
    this.#recordHeld(caller, request, ms, this.#labels.wait);
  }

  /** A request has held its slot without a call in progress. */
  recordIdle(request: Request, ms: number, label: WorkLabel): void {
    this.#recordHeld(request.component, request, ms, () => label);
  }

  #recordHeld(holder: ComponentState, request: Request, ms: number, labelOf: Labels['work']): void {
    this.#record(this.usages.get(holder)?.held, request, holder.instances[0] as Instance, ms, labelOf);
  }

  /** -1 outside the measurement window. */
  get #interval(): number {
    const { ended, samples } = this.progress;
    return ended ? -1 : samples.length - 1;
  }

  #record(
    log: WorkLog | undefined,
    request: Request,
    machine: Instance,
    ms: number,
    labelOf: Labels['work'],
  ): void {
    const interval = this.#interval;
    if (interval < 0 || !log?.add(machine, interval, ms)) return;
    const type = typeOf(request);
    const label = type === 'replication' ? replication : labelOf(request);
    log.samples.push({ interval, machine, ms, type, label });
  }
}

function typeOf({ op, flags }: Request): ResourceWork['type'] {
  if (op === replicaWrite) return 'replication';
  if (op === write) return 'write';
  return (flags & strongRead) === 0 ? 'read' : 'strong-read';
}

function countLost({ instances, running, isQueue, shards }: ComponentState): number {
  if (isQueue) return (instances[0] as MeteredInstance).lostWorkers;
  const lost = running.filter(({ available }) => !available);
  if (shards === 0) return lost.length;
  const byShard = new Map<number, number>();
  for (const { shard } of lost) byShard.set(shard, (byShard.get(shard) ?? 0) + 1);
  return Math.max(0, ...byShard.values());
}

/** Reports its work to the meter. Ordinary runs do not pay for that. */
class MeteredInstance extends QueueingInstance {
  lostWorkers = 0;
  readonly #meter: DemandMeter;

  constructor(index: number, spec: InstanceSpec, meter: DemandMeter) {
    super(index, spec);
    this.#meter = meter;
  }

  override admit(request: Request): boolean {
    this.#meter.count(request, 'arrived');
    return super.admit(request);
  }

  override acquireCore(request: Request): void {
    const meter = this.#meter;
    meter.count(request, 'started');
    meter.recordService(request, this);
    if (meter.hasInstantDatabases && request.component.config.kind === 'database')
      request.serviceMs *= instantFactor;
    super.acquireCore(request);
  }

  override loseSlots(count: number): void {
    this.lostWorkers = count;
    super.loseSlots(count);
  }
}
