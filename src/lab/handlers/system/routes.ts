/** Which connections a task takes. Handlers decide what is called, so a connection only says that it can be. */
import type { CallState, ComponentState } from '../../engine/core/state.ts';

const isTaken = ({ routed }: CallState, operation: number | undefined): boolean =>
  operation === undefined || routed === undefined || routed[operation] === 1;

/** The components at which the connections of `from` end, behind any proxies and CDNs. */
export function destinationsOf(from: ComponentState, operation?: number): ComponentState[] {
  const ends = from.calls
    .filter((call) => isTaken(call, operation))
    .flatMap(({ to }) => (to.isPassedThrough ? destinationsOf(to, operation) : [to]));
  return [...new Set(ends)];
}

/** The connection from `from` that leads to `to`. Of several, a read prefers one to a CDN, and a write avoids it. */
export function nextHop(
  from: ComponentState,
  to: ComponentState,
  operation: number,
  isWrite: boolean,
): CallState | undefined {
  const leading = from.calls.filter(
    (call) =>
      isTaken(call, operation) &&
      (call.to === to || (call.to.isPassedThrough && destinationsOf(call.to, operation).includes(to))),
  );
  return leading.find((call) => (call.to.config.kind === 'cdn') !== isWrite) ?? leading[0];
}
