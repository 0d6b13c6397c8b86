import { random } from '../../../kit/random.ts';
import type { Design, Fault } from '../../model/design.ts';
import type { LearnerCode } from '../../model/learner-code.ts';
import { Clients } from '../workload/clients.ts';
import { faultActions } from './faults.ts';
import { Rng } from '../random/rng.ts';
import { createSimulation } from './create-simulation.ts';
import { Recorder } from '../metrics/recorder.ts';
import { Dispatcher } from './dispatcher.ts';
import { warmCaches } from '../components/cache-warm-up.ts';
import type { Request } from './request.ts';
import type { Simulation } from './simulation.ts';

export interface RunSettings {
  load: number;
  seed: number;
  /** The length of the measurement window and of the warm-up before it. */
  ms: number;
  warmUpMs: number;
  faults: readonly Fault[];
  own: Readonly<Record<string, LearnerCode>>;
  /** The number of intervals in the time series, and the component whose instances are sampled individually. */
  moments: number;
  watch: string | undefined;
}

/** These limit a run to about 10 s and about 400 MB in a browser. */
const maxEvents = 30_000_000;
const maxRequestsInFlight = 3_000_000;

/** Simulates the warm-up and the measurement window, then continues until every measured request has finished. */
export function runEventLoop(design: Design, settings: RunSettings): Recorder {
  const rng = random(settings.seed);
  const sim = createSimulation(design, rng, settings.own);
  const dispatcher = new Dispatcher(sim);
  const recorder = new Recorder(sim, settings);
  const sources = startClients(sim, dispatcher, recorder, settings);
  const faults = settings.faults.flatMap((fault) =>
    faultActions({ sim, dispatcher, sources }, fault, recorder.from),
  );
  const actions = [...recorder.actions, ...faults].sort((a, b) => a.at - b.at);
  const { events, timeouts, requests } = sim;
  let action = actions.shift();
  for (let processed = 0; processed < maxEvents && requests.inUse < maxRequestsInFlight; processed += 1) {
    let source: Clients | undefined;
    const nextEvent = events.nextTime;
    let next = Math.min(nextEvent, timeouts.nextTime);
    for (let i = 0; i < sources.length; i++) {
      const other = sources[i] as Clients;
      if (other.nextArrival < next) {
        next = other.nextArrival;
        source = other;
      }
    }
    if (action && action.at <= next) {
      events.now = action.at;
      action.run();
      action = actions.shift();
    } else if (next === Infinity || (recorder.ended && recorder.outstanding === 0)) return recorder;
    else {
      events.now = next;
      if (source) source.arrive();
      else if (timeouts.nextTime <= nextEvent) {
        const request = timeouts.findExpired(next);
        if (request) dispatcher.timeOut(request);
      } else dispatcher.handleEvent(requests.all[events.pop()] as Request);
    }
  }
  recorder.abort();
  return recorder;
}

/** Creates the request sources, connects them to the recorder, warms the caches and schedules the first arrivals. */
function startClients(
  sim: Simulation,
  dispatcher: Dispatcher,
  recorder: Recorder,
  settings: RunSettings,
): Clients[] {
  const { components, requests } = sim;
  const rng = random(settings.seed);
  const dayMs = settings.warmUpMs + settings.ms;
  const sources = components
    .filter(({ config }) => config.kind === 'clients')
    .map((component) => {
      const options = { load: settings.load, dayMs, rng: rng.fork(`${component.id} asks`) };
      return new Clients(component, sim, dispatcher, options);
    });
  const byComponent = components.map((component) => sources.find((source) => source.component === component));
  const sourceOf = (request: Request): Clients | undefined => byComponent[request.component.index];
  sim.onRequestSent = () => recorder.recordSent();
  sim.onLateResponse = () => recorder.recordLateResponse();
  sim.onRequestFinished = (request) => {
    recorder.recordFinished(request.arrivedAt, request.failure);
    sourceOf(request)?.onResponse();
  };
  sim.onThinkTimeOver = (request) => {
    const source = sourceOf(request);
    requests.release(request);
    source?.send();
  };
  const ownerOf = (request: Request): Clients['connections'] => byComponent[request.key]?.connections;
  sim.onReconnect = (request) => ownerOf(request)?.reconnect(request);
  sim.onConnectFinished = (request) => ownerOf(request)?.finishConnect(request) ?? true;
  const perMs = sources.reduce((sum, source) => sum + source.rate, 0);
  warmCaches(sim, new Rng(rng.fork('before')), perMs);
  for (const source of sources) source.start();
  return sources;
}
