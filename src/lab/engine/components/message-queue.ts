import type { Instance } from './instance.ts';
import { sampleServiceMs, type ComponentState } from './component-state.ts';
import { sampleKey } from '../workload/key-distribution.ts';
import { write, type Request } from '../core/request.ts';
import type { Simulation } from '../core/simulation.ts';

/** Caps the request records of a burst, to bound memory. Above it, one record stands for several messages. */
const maxRecords = 2_000_000;

/** Enqueues a message that is processed independently of the request. Returns false if the queue is full. */
export function enqueueMessage(
  { events, requests }: Simulation,
  request: Request,
  instance: Instance,
): boolean {
  const message = requests.allocate(request.component, events.now);
  message.op = request.op;
  message.key = request.key;
  message.serviceMs = request.serviceMs;
  if (instance.admit(message)) return true;
  requests.release(message);
  return false;
}

/** Completes a message, or requeues it if it failed and has attempts left. */
export function finishMessage({ events, requests }: Simulation, message: Request): void {
  const { config, metrics } = message.component;
  const failed = message.failure !== 0;
  // The messages of a crashed queue have no instance any more, and are lost.
  if (failed && message.instance && config.kind === 'queue' && message.attempt < config.tries) {
    message.attempt++;
    message.failure = message.callIndex = message.callsLeft = 0;
    if (message.instance.admit(message)) return;
  }
  if (failed) metrics.failed++;
  else metrics.delays.add(events.now - message.arrivedAt);
  requests.release(message);
}

/** Enqueues a burst of messages at the current time. */
export function enqueueBurst(
  { events, requests, components, keyDistribution }: Simulation,
  component: ComponentState,
  messages: number,
): void {
  const call = components.flatMap(({ calls }) => calls).find(({ to }) => to === component);
  if (!call || component.config.kind !== 'queue' || component.downCount > 0) return;
  const messagesPerRecord = Math.max(1, Math.ceil(messages / maxRecords));
  for (let left = messages; left >= 1; left -= messagesPerRecord) {
    const request = requests.allocate(component, events.now);
    request.op = write;
    request.key = sampleKey(keyDistribution, component.routingRng);
    request.serviceMs = sampleServiceMs(component, write) * call.size * messagesPerRecord;
    if (!component.instances[0]?.admit(request)) requests.release(request);
  }
}
