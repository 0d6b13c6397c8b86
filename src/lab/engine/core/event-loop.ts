import { random } from '../../../kit/random.ts';
import type { Design } from '../../model/design.ts';
import { callsPerRequest, ratePerSecond } from '../../model/run-length.ts';
import { startAutoscaling } from '../components/autoscaler.ts';
import { warmCaches } from '../components/cache-warm-up.ts';
import { scheduleFaults } from '../faults/faults.ts';
import { MetricsRecorder } from '../metrics/recorder.ts';
import { Rng } from '../random/rng.ts';
import { Clients } from '../workload/clients.ts';
import { createSimulation } from './create-simulation.ts';
import { Dispatcher } from './dispatcher.ts';
import type { Request } from './state.ts';
import type { Simulation } from './simulation.ts';
import type { RunSettings } from './run-settings.ts';

/** These limit a run to about 10 s and about 400 MB in a browser. */
const defaultMaxEvents = 30_000_000;
const maxRecordsInUse = 1_500_000;

/** V8 optimises a function that is called often better than one long loop. */
const eventsPerBatch = 500;

/** About this many calls of a run are traced, but at least one request in `maxTraceInterval`. */
const tracedCalls = 8_000;
const maxTraceInterval = 64;

/** A run that is ready for its first event. */
export interface EngineRun {
  sim: Simulation;
  dispatcher: Dispatcher;
  sources: readonly Clients[];
  recorder: MetricsRecorder;
}

/** Simulates the warm-up and the measurement window, then continues until every measured request has finished. */
export function runEventLoop(design: Design, settings: RunSettings): MetricsRecorder {
  const { maxEvents = defaultMaxEvents } = settings;
  const sim = createSimulation(design, random(settings.seed), settings.own, settings.demand);
  warmCaches(sim, new Rng(random(settings.seed).fork('before')), settings.load);
  const run = startRun(design, settings, sim, new Dispatcher(sim));
  const { recorder } = run;
  for (let left = maxEvents; left > 0; left -= eventsPerBatch) {
    if (sim.requests.inUse + recorder.data.writes.inUse > maxRecordsInUse) break;
    if (!processEvents(run, recorder, eventsPerBatch)) return recorder.finish();
  }
  return recorder.abort();
}

/** Schedules the measurements, the first arrivals, autoscaling and the faults. */
export function startRun(
  design: Design,
  settings: RunSettings,
  sim: Simulation,
  dispatcher: Dispatcher,
): EngineRun {
  const calls = (ratePerSecond(design, settings.load) * settings.ms * callsPerRequest(design)) / 1_000;
  const traceInterval = Math.max(1, Math.min(maxTraceInterval, Math.ceil(calls / tracedCalls)));
  const recorder = new MetricsRecorder(sim, design, { ...settings, traceInterval });
  sim.demand?.start(recorder, settings.moments);
  const sources = startClients(sim, dispatcher, recorder, settings);
  for (const component of sim.components) startAutoscaling(sim, component, recorder);
  scheduleFaults({ design, sim, dispatcher, sources }, settings.faults, recorder.from);
  return { sim, dispatcher, sources, recorder };
}

/** Processes up to `count` events. Returns false when the run is over. */
export function processEvents(
  { sim: { events, timeouts, requests, actions }, dispatcher, sources }: EngineRun,
  end: Pick<MetricsRecorder, 'to' | 'isDone'>,
  count: number,
): boolean {
  for (let left = count; left > 0 && requests.inUse <= maxRecordsInUse; left -= 1) {
    let source: Clients | undefined;
    const nextEvent = events.nextTime;
    const nextTimeout = timeouts.nextTime;
    let next = nextTimeout < nextEvent ? nextTimeout : nextEvent;
    for (let i = 0; i < sources.length; i++) {
      const other = sources[i] as Clients;
      if (other.nextArrival < next) {
        next = other.nextArrival;
        source = other;
      }
    }
    if (next >= end.to && end.isDone) return false;
    if (actions.nextTime <= next) {
      if (actions.nextTime === Infinity) return false;
      events.now = actions.nextTime;
      actions.runNext();
      continue;
    }
    events.now = next;
    if (source !== undefined) source.arrive();
    else if (nextTimeout <= nextEvent) {
      const request = timeouts.findExpired(next);
      if (request) dispatcher.caller.timeOut(request);
    } else dispatcher.handleEvent(requests.all[events.pop()] as Request);
  }
  return true;
}

/** Creates a source per operation, connects it to the recorder and schedules the first arrivals. */
function startClients(
  sim: Simulation,
  dispatcher: Dispatcher,
  recorder: MetricsRecorder,
  settings: RunSettings,
): Clients[] {
  const sources = sim.operations.map((operation) => new Clients(operation, sim, dispatcher, settings));
  sim.onRequestSent = (request) => {
    recorder.recordSent(request);
    sim.observer?.requestSent(request);
  };
  sim.onLateResponse = () => recorder.recordResponse();
  sim.onRequestFinished = (request) => {
    recorder.recordFinished(request);
    sim.observer?.requestFinished(request);
    sources[request.operation.index]?.onResponse();
  };
  sim.onThinkTimeOver = (request) => {
    sim.requests.release(request);
    sources[request.operation.index]?.send();
  };
  const ownerOf = ({ key }: Request): Clients['connections'] =>
    sources.find(({ component }) => component.index === key)?.connections;
  sim.onReconnect = (request) => ownerOf(request)?.reconnect(request);
  sim.onConnectFinished = (request) => ownerOf(request)?.finishConnect(request) ?? true;
  for (const source of sources)
    source.connections ??= sources.find(({ component }) => component === source.component)?.connections;
  for (const source of sources) source.start();
  return sources;
}
