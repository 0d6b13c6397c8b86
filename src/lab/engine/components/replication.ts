import { sampleServiceMs } from './component-state.ts';
import { replicaWrite, replicating, type Request } from '../core/request.ts';
import type { Simulation } from '../core/simulation.ts';

/** Sends a completed write from the primary to each live replica of its shard. */
export function replicate({ events, requests }: Simulation, { component, instance: primary }: Request): void {
  const perShard = component.instances.length / component.shards;
  const first = Math.floor((primary?.index ?? 0) / perShard) * perShard;
  for (let offset = 0; offset < perShard; offset += 1) {
    const instance = component.instances[first + offset];
    if (instance === primary || !instance?.up) continue;
    const write = requests.allocate(component, events.now);
    write.op = replicaWrite;
    write.instance = instance;
    const serviceMs = sampleServiceMs(component, replicaWrite);
    write.serviceMs = serviceMs;
    instance.admittedMs += serviceMs;
    write.state = replicating;
    events.schedule(events.now + component.lagMs, write.id);
  }
}

/** A replica has applied a write, which is now readable there. */
export function finishReplicaWrite({ events, requests }: Simulation, request: Request): void {
  request.component.metrics.delays.add(events.now - request.arrivedAt);
  requests.release(request);
}
