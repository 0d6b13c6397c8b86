import { duration, exact, rounded } from 'lockstep/figures/parts/quantity.ts';
import { maxThroughput, type State } from './model.ts';

/** Explains why the queue is unbounded: arrivals exceed the capacity, or equal it but are random. */
export function explainUnboundedQueue(state: State): string {
  const capacity = maxThroughput(state);
  if (state.rate > capacity * (1 + 1e-9))
    return `${exact(state.rate)} requests arrive per second, but only ${rounded(capacity, 3)} can be served. The queue and the response time keep growing for as long as the overload lasts.`;
  return `${exact(state.rate)} requests arrive per second, which exactly matches the capacity. The queue still grows without limit because of random variation: capacity that is lost while the queue is empty can never be recovered.`;
}

export function describeCurve(state: State): string {
  const service = duration(state.serviceMs / 1000);
  const limit = `${rounded(maxThroughput(state), 3)} requests per second`;
  return state.varies === 'nothing'
    ? `The response time is ${service} up to ${limit}, and is unbounded above that rate.`
    : `The response time stays near ${service} at first and rises without limit as the load approaches ${limit}.`;
}
