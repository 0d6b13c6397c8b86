import type { Design, Fault } from './design.ts';

/** Requests a second at a load of so many times what the design says. */
export const ratePerSecond = ({ parts }: Design, load: number): number =>
  Object.values(parts).reduce((sum, part) => sum + (part.kind === 'clients' ? part.perSecond : 0), 0) * load;

/** How many calls one request leads to on average, if caches know nothing; of several clients, those with most. */
function callsOf({ parts }: Design): number {
  const below = (id: string, writes: number): number =>
    (parts[id]?.calls ?? []).reduce((sum, { to, times, when, as }) => {
      const share = when === 'write' ? writes : when === 'read' ? 1 - writes : 1;
      const isWrite = as === undefined ? writes : Number(as === 'write');
      return share > 0 ? sum + share * times * (1 + below(to, when === 'write' ? 1 : isWrite)) : sum;
    }, 0);
  return Math.max(
    ...Object.entries(parts).map(([id, part]) => (part.kind === 'clients' ? below(id, part.writes) : 0)),
  );
}

/** A request that leads to more calls than this takes longer to play, so fewer of them are measured. */
const fewCalls = 12;

/** So much of the wanted number of requests is measured. */
export const shareMeasured = (design: Design): number => Math.min(1, fewCalls / callsOf(design));

/** After so many requests, queues are as long as they will be: a long run need not warm up for longer. */
const enoughToWarmUp = 20_000;

/** How long a run goes on before it is measured: a tenth of it, or until those who came first are through the slowest part. */
export function warmUpMsFor(design: Design, { ms, load }: { ms: number; load: number }): number {
  const times = Object.values(design.parts).map((part) =>
    part.kind === 'service' && part.rare > 0 ? part.rareMs : 'ms' in part ? part.ms : 0,
  );
  const enough = (enoughToWarmUp / ratePerSecond(design, load)) * 1_000;
  return Math.min(2 * ms, Math.max(Math.min(ms / 10, enough), 3 * Math.max(...times)));
}

/** How long a run is measured: until there are enough requests, and until well after the last fault. */
export function secondsFor(
  design: Design,
  { load, faults, requests = 100_000 }: { load: number; faults: readonly Fault[]; requests?: number },
): number {
  const lastMs = faults.reduce((last, { atMs, forMs }) => Math.max(last, atMs + forMs), 0);
  return Math.max((requests * shareMeasured(design)) / ratePerSecond(design, load), (lastMs / 1_000) * 1.5);
}
