import type { Machine } from './machine.ts';
import { drawWork, type Place } from './part-state.ts';
import { drawKey } from './popularity.ts';
import { write, type Visit } from './visits.ts';
import type { World } from './world.ts';

/** A flood has no more records than this, so that it fits into memory; if it is larger, each stands for several messages. */
const mostRecords = 2_000_000;

/** A queue takes a message, which goes its own way from here. */
export function acceptMessage({ agenda, visits }: World, visit: Visit, machine: Machine): boolean {
  const message = visits.make(visit.place, agenda.now);
  message.op = visit.op;
  message.key = visit.key;
  message.work = visit.work;
  if (machine.enter(message)) return true;
  visits.release(message);
  return false;
}

/** A message is done, or goes to the end of its queue if it failed. */
export function endMessage({ agenda, visits }: World, message: Visit): void {
  const { part, meter } = message.place;
  const failed = message.failure !== 0;
  // What a dead queue held has no machine any more, and is lost.
  if (failed && message.machine && part.kind === 'queue' && message.tries < part.tries) {
    message.tries++;
    message.failure = message.at = message.left = 0;
    if (message.machine.enter(message)) return;
  }
  if (failed) meter.failed++;
  else meter.delays.add(agenda.now - message.arrived);
  visits.release(message);
}

/** So many messages come to a queue at once. */
export function flood({ agenda, visits, places, popularity }: World, place: Place, messages: number): void {
  const call = places.flatMap(({ calls }) => calls).find(({ to }) => to === place);
  if (!call || place.part.kind !== 'queue' || place.down > 0) return;
  const batch = Math.max(1, Math.ceil(messages / mostRecords));
  for (let left = messages; left >= 1; left -= batch) {
    const visit = visits.make(place, agenda.now);
    visit.op = write;
    visit.key = drawKey(popularity, place.picks);
    visit.work = drawWork(place, write) * call.size * batch;
    if (!place.machines[0]?.enter(visit)) visits.release(visit);
  }
}
