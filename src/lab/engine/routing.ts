import { policies } from '../model/kinds.ts';
import type { Machine } from './machine.ts';
import type { Call, Place } from './part-state.ts';
import { write, type Visit } from './visits.ts';

const [roundRobin, random, twoChoices] = policies.keys();

/** The machine that a call goes to, or why there is none: all are down, or the learner’s own ring threw. */
export function route({ to, policy }: Call, visit: Visit): Machine | 'down' | 'own' {
  if (to.machines.length === 1) return ifUp(to.machines[0] as Machine);
  return to.shards > 0 ? byKey(to, visit) : byPolicy(to, policy);
}

function byPolicy(place: Place, policy: number): Machine | 'down' {
  if (place.down > 0) return nextUp(place);
  if (policy === roundRobin) return inTurn(place);
  if (policy === random) return pick(place);
  if (policy === twoChoices) return lessBusy(pick(place), pick(place));
  return leastBusy(place);
}

/** Writes go to the primary of a shard, reads to its replicas if it has any. */
function byKey(place: Place, { key, op }: Visit): Machine | 'down' | 'own' {
  const { machines, shards } = place;
  const shard = place.shardOf(key);
  if (shard < 0) return 'own';
  const copies = machines.length / shards;
  const first = shard * copies;
  const primary = machines[first + (place.primary[shard] as number)] as Machine;
  if (copies === 1 || op === write) return ifUp(primary);
  for (let tried = 0; tried < copies; tried += 1) {
    const machine = machines[first + (place.turn = (place.turn + 1) % copies)] as Machine;
    if (machine !== primary && machine.up) return machine;
  }
  return ifUp(primary);
}

const ifUp = (machine: Machine): Machine | 'down' => (machine.up ? machine : 'down');

/** The machine after the one that was chosen last. */
export function inTurn(place: Place): Machine {
  place.turn = (place.turn + 1) % place.machines.length;
  return place.machines[place.turn] as Machine;
}

const pick = ({ machines, picks }: Place): Machine =>
  machines[Math.floor(picks.fraction() * machines.length)] as Machine;

const lessBusy = (one: Machine, other: Machine): Machine => (other.present < one.present ? other : one);

/** Begins with the next in turn, so that equals take turns, and takes the first that is idle. */
function leastBusy(place: Place): Machine {
  const { machines } = place;
  let best = inTurn(place);
  for (let step = 1; step < machines.length && best.present > 0; step += 1) {
    best = lessBusy(best, machines[(place.turn + step) % machines.length] as Machine);
  }
  return best;
}

/** While machines are down, whatever the policy: the next that is up. */
function nextUp(place: Place): Machine | 'down' {
  for (let left = place.machines.length; left > 0; left -= 1) {
    const machine = inTurn(place);
    if (machine.up) return machine;
  }
  return 'down';
}
