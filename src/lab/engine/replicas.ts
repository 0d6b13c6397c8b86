import { drawWork } from './part-state.ts';
import { apply, travelling, type Visit } from './visits.ts';
import type { World } from './world.ts';

/** A write is done on the primary, and goes to the replicas of its shard, each of which repeats it. */
export function replicate({ agenda, visits }: World, { place, machine: primary }: Visit): void {
  const copies = place.machines.length / place.shards;
  const first = Math.floor((primary?.index ?? 0) / copies) * copies;
  for (let copy = 0; copy < copies; copy += 1) {
    const machine = place.machines[first + copy];
    if (machine === primary || !machine?.up) continue;
    const write = visits.make(place, agenda.now);
    write.op = apply;
    write.machine = machine;
    const work = drawWork(place, apply);
    write.work = work;
    machine.asked += work;
    write.stage = travelling;
    agenda.add(agenda.now + place.lagMs, write.id);
  }
}

/** A replica has repeated a write, which can now be read there. */
export function endApply({ agenda, visits }: World, visit: Visit): void {
  visit.place.meter.delays.add(agenda.now - visit.arrived);
  visits.release(visit);
}
