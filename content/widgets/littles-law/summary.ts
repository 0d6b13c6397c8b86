import { duration, exact, rounded } from '../../../src/figures/parts/quantity.ts';
import { maxThroughput, type State } from './model.ts';

/** Explains why the queue is unbounded: arrivals exceed the capacity, or equal it but are random. */
export function explainUnboundedQueue(state: State): string {
  const capacity = maxThroughput(state);
  if (state.rate > capacity * (1 + 1e-9))
    return `${exact(state.rate)} a second arrive, but only ${rounded(capacity, 3)} can be served: the queue grows for as long as that lasts, and so does the response time.`;
  return `${exact(state.rate)} a second arrive, and just as many can be served. Yet the queue grows without limit, by chance alone: time that is lost while nobody is there is never made up.`;
}

export function describeCurve(state: State): string {
  const [service, limit] = [duration(state.serviceMs / 1000), `${rounded(maxThroughput(state), 3)} a second`];
  return state.varies === 'nothing'
    ? `The response time is ${service} up to ${limit}, and has no end beyond.`
    : `The response time stays near ${service} at first and rises without limit towards ${limit}.`;
}
