import { random } from '../../kit/random.ts';
import type { Design, Fault } from '../model/design.ts';
import type { OwnPart } from '../model/own.ts';
import { Clients } from './clients.ts';
import { faultMarks } from './faults.ts';
import { Luck } from './rng.ts';
import { plan } from './plan.ts';
import { Recorder } from './recorder.ts';
import { Traffic } from './traffic.ts';
import { warmUp } from './warm-up.ts';
import type { Visit } from './visits.ts';
import type { World } from './world.ts';

export interface Setting {
  load: number;
  seed: number;
  /** The measured time, in ms, and how long the run goes on before. */
  ms: number;
  warmUpMs: number;
  faults: readonly Fault[];
  own: Readonly<Record<string, OwnPart>>;
  /** In how many stretches the measured time is told, and of which part each machine is. */
  moments: number;
  watch: string | undefined;
}

/** More events than this would take longer than some ten seconds, and more visits at a time some 400 MB in a browser. */
const mostEvents = 30_000_000;
const mostVisits = 3_000_000;

/** Plays a design: before, during and after the measured time, until all that was asked in it is answered. */
export function run(design: Design, setting: Setting): Recorder {
  const luck = random(setting.seed);
  const world = plan(design, luck, setting.own);
  const traffic = new Traffic(world);
  const recorder = new Recorder(world, setting);
  const sources = makeClients(world, traffic, recorder, setting);
  const faults = setting.faults.flatMap((fault) =>
    faultMarks({ world, traffic, sources }, fault, recorder.from),
  );
  const marks = [...recorder.marks, ...faults].sort((a, b) => a.at - b.at);
  const { agenda, limits, visits } = world;
  let mark = marks.shift();
  for (let events = 0; events < mostEvents && visits.count < mostVisits; events += 1) {
    let source: Clients | undefined;
    const turn = agenda.next;
    let next = Math.min(turn, limits.next);
    for (let i = 0; i < sources.length; i++) {
      const other = sources[i] as Clients;
      if (other.next < next) {
        next = other.next;
        source = other;
      }
    }
    if (mark && mark.at <= next) {
      agenda.now = mark.at;
      mark.do();
      mark = marks.shift();
    } else if (next === Infinity || (recorder.over && recorder.open === 0)) return recorder;
    else {
      agenda.now = next;
      if (source) source.arrive();
      else if (limits.next <= turn) {
        const visit = limits.due(next);
        if (visit) traffic.expire(visit);
      } else traffic.turn(visits.all[agenda.take()] as Visit);
    }
  }
  recorder.stop();
  return recorder;
}

/** Everybody who asks for something, and who is told how it went. */
function makeClients(world: World, traffic: Traffic, recorder: Recorder, setting: Setting): Clients[] {
  const { places, visits } = world;
  const luck = random(setting.seed);
  const dayMs = setting.warmUpMs + setting.ms;
  const sources = places
    .filter(({ part }) => part.kind === 'clients')
    .map((place) => {
      const demand = { load: setting.load, dayMs, luck: luck.fork(`${place.id} asks`) };
      return new Clients(place, world, traffic, demand);
    });
  const byPlace = places.map((place) => sources.find((source) => source.place === place));
  const sourceOf = (visit: Visit): Clients | undefined => byPlace[visit.place.index];
  world.onAsk = () => recorder.ask();
  world.onLate = () => recorder.late();
  world.onEnd = (visit) => {
    recorder.finish(visit.arrived, visit.failure);
    sourceOf(visit)?.onAnswer();
  };
  world.onAwake = (visit) => {
    const source = sourceOf(visit);
    visits.release(visit);
    source?.ask();
  };
  const ownerOf = (visit: Visit): Clients['connections'] => byPlace[visit.key]?.connections;
  world.onReturn = (visit) => ownerOf(visit)?.come(visit);
  world.onSettle = (visit) => ownerOf(visit)?.settle(visit) ?? true;
  const perMs = sources.reduce((sum, source) => sum + source.rate, 0);
  warmUp(world, new Luck(luck.fork('before')), perMs);
  for (const source of sources) source.start();
  return sources;
}
