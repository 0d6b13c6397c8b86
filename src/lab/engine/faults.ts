import type { Fault } from '../model/design.ts';
import { attempt } from './caches.ts';
import type { Clients } from './clients.ts';
import type { Machine } from './machine.ts';
import { flood } from './messages.ts';
import type { Place } from './part-state.ts';
import { free, lost } from './visits.ts';
import type { Traffic } from './traffic.ts';
import type { World } from './world.ts';

/** Something to do at a moment of the run. */
export interface Mark {
  at: number;
  do: () => void;
}

interface Cast {
  world: World;
  traffic: Traffic;
  sources: readonly Clients[];
}

/** What a fault does and undoes; `from` is the beginning of the measured time. */
export function faultMarks({ world, traffic, sources }: Cast, fault: Fault, from: number): Mark[] {
  const place = world.places.find(({ id }) => id === fault.part);
  if (!place) return [];
  const at = from + fault.atMs;
  const end = at + fault.forMs;
  const machines = place.machines.slice(0, fault.instances);
  const between = (begin: () => void, over: () => void): Mark[] => [
    { at, do: begin },
    { at: end, do: over },
  ];
  switch (fault.does) {
    case 'die': {
      const marks = between(
        () => {
          for (const machine of machines) {
            die(world, traffic, place, machine);
            for (const { connections } of sources) {
              if (connections?.service === place) connections.lose(machine);
            }
          }
        },
        () => {
          for (const machine of machines) rise(place, machine);
        },
      );
      return place.replicated ? [...marks, ...promotion(place, at, end)] : marks;
    }
    case 'slow': {
      const slow = (times: number) => () => {
        for (const machine of machines) machine.slowness = times;
      };
      return between(slow(fault.times), slow(1));
    }
    case 'err': {
      const usual = place.errors;
      const err = (share: number) => () => {
        place.errors = share;
      };
      return between(err(fault.share), err(usual));
    }
    case 'vanish':
      return between(
        () => {
          place.silent = true;
        },
        () => {
          place.silent = false;
          loseAll(world, traffic, place);
        },
      );
    case 'surge': {
      const source = sources.find((clients) => clients.place === place);
      if (!source) return [{ at, do: () => flood(world, place, fault.times) }];
      return between(
        () => source.setSurge(fault.times),
        () => source.setSurge(1),
      );
    }
  }
}

/** A machine is gone, and with it everything that was there: callers notice at once. */
function die({ visits }: World, traffic: Traffic, place: Place, machine: Machine): void {
  if (!machine.up) return; // another fault was first
  machine.up = false;
  place.down += 1;
  machine.clear();
  attempt(place, () => place.memory?.clear(machine.index));
  for (const visit of visits.all) {
    const here = place.limited ? visit.machine === machine : visit.place === place;
    if (here && visit.stage !== free) traffic.abort(visit);
  }
}

function rise(place: Place, machine: Machine): void {
  if (machine.up) return;
  machine.up = true;
  place.down -= 1;
}

/** Answers that were lost are given up as soon as the callee is heard of again. */
function loseAll({ visits }: World, traffic: Traffic, place: Place): void {
  for (const visit of visits.all) {
    if (visit.stage === lost && visit.place === place) traffic.fail(visit, 'down');
  }
}

/** After a while without its primary, a shard writes to its next replica. */
function promotion(place: Place, at: number, end: number): Mark[] {
  const due = at + (place.part.kind === 'database' ? place.part.failoverMs : 0);
  const copies = place.machines.length / place.shards;
  const promote = (): void => {
    place.notes.push({ at: due, what: 'promotes' });
    place.primary.forEach((primary, shard) => {
      const machines = place.machines.slice(shard * copies, (shard + 1) * copies);
      const next = machines.findIndex(({ up }) => up);
      if (!machines[primary]?.up && next >= 0) place.primary[shard] = next;
    });
  };
  return due < end ? [{ at: due, do: promote }] : [];
}
