import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { numberKnob } from 'lockstep/figures/parts/knobs.ts';

const minuteSteps = [1, 2, 3, 5, 7, 10, 15, 20, 30, 45, 60];

export const knobs = {
  /** Minutes from the new version's first request until the fault is detected. */
  noticedMin: numberKnob(10, minuteSteps),
  /** The canary's share of the traffic, in percent. */
  share: numberKnob(1, [1, 2, 5, 10, 20, 30, 40, 50]),
  /** How long the canary is watched before the rolling upgrade of the other servers starts. */
  watchMin: numberKnob(10, minuteSteps),
};
export type State = StateOf<typeof knobs>;

/** The number of servers that the load needs, and the minutes to deploy a version to one. */
export const servers = 10;
export const deployMin = 3;
/** The new version fails an additional 0.4 % of 1,000 requests per second. */
const failuresPerMinute = 1_000 * 60 * 0.004;

/** What a server runs during an interval. Between two spans, it is being redeployed. */
export interface ServerSpan {
  from: number;
  to: number;
  runs: 'old' | 'new' | 'idle';
}

export interface Release {
  /** The timeline of each billed server. The new version gets its first request at minute 0. */
  fleet: ServerSpan[][];
  /** Minutes from detection until the rollback is complete; 0 if it only switches the load balancer. */
  rollbackMin: number;
  /** Total requests that fail because of the new version. */
  failures: number;
  /** The peak share of traffic on the new version. */
  peakShare: number;
  /** Minutes until the new version serves its last request. */
  exposureMin: number;
}

/** Upgrades one server at a time, and rolls back the same way once the fault is detected. */
export function rolling(
  { noticedMin }: Pick<State, 'noticedMin'>,
  startMin = -deployMin,
  canaryShare = 0,
): Release {
  const started = Math.ceil((noticedMin - startMin) / deployMin);
  const upgraded = Math.max(0, Math.min(servers, started));
  const fleet = Array.from({ length: servers }, (_, server): ServerSpan[] => {
    if (server >= upgraded) return [{ from: -deployMin, to: Infinity, runs: 'old' }];
    const upgradeAt = startMin + server * deployMin;
    const rollbackAt = noticedMin + (upgraded - 1 - server) * deployMin;
    const spans: ServerSpan[] = [
      { from: -deployMin, to: upgradeAt, runs: 'old' },
      { from: upgradeAt + deployMin, to: rollbackAt, runs: 'new' },
      { from: rollbackAt + deployMin, to: Infinity, runs: 'old' },
    ];
    return spans.filter(({ from, to }) => to > from);
  });
  const rollbackMin = upgraded * deployMin;
  return { fleet, rollbackMin, ...measureImpact(fleet, noticedMin, noticedMin + rollbackMin, canaryShare) };
}

/** Extra servers take a share of the traffic and are watched before the other servers are upgraded. */
export function canary(state: State): Release {
  const { noticedMin, share, watchMin } = state;
  const rest = rolling(state, watchMin, share / 100);
  const additional = Math.ceil((servers * share) / 100);
  const canaries = Array.from({ length: additional }, (): ServerSpan[] => [
    { from: 0, to: noticedMin, runs: 'new' },
  ]);
  return { ...rest, fleet: [...canaries, ...rest.fleet] };
}

/** A second fleet takes all traffic in one switch, while the first stays on standby. */
export function blueGreen({ noticedMin }: Pick<State, 'noticedMin'>): Release {
  const blue: ServerSpan[] = [
    { from: -deployMin, to: 0, runs: 'old' },
    { from: 0, to: noticedMin, runs: 'idle' },
    { from: noticedMin, to: Infinity, runs: 'old' },
  ];
  const green: ServerSpan[] = [
    { from: 0, to: noticedMin, runs: 'new' },
    { from: noticedMin, to: Infinity, runs: 'idle' },
  ];
  const fleet = [blue, green].flatMap((spans) => Array.from({ length: servers }, () => spans));
  return { fleet, rollbackMin: 0, ...measureImpact(fleet, noticedMin, noticedMin, 0) };
}

/**
 * The impact of the new version from minute 0 to `endMin`. The canary gets `canaryShare` of the traffic until
 * the fault is detected, and the rest is spread evenly over the active servers.
 */
function measureImpact(
  fleet: readonly ServerSpan[][],
  noticedMin: number,
  endMin: number,
  canaryShare: number,
): Pick<Release, 'failures' | 'peakShare' | 'exposureMin'> {
  const spans = fleet.flat().filter(({ runs }) => runs !== 'idle');
  const changes = spans
    .flatMap(({ from, to }) => [from, to])
    .filter((minute) => minute > 0 && minute < endMin);
  const boundaries = [...new Set([0, noticedMin, endMin, ...changes])].sort((a, b) => a - b);
  const impact = { failures: 0, peakShare: 0, exposureMin: 0 };
  for (const [index, until] of boundaries.slice(1).entries()) {
    const since = boundaries[index] ?? 0;
    const inUse = spans.filter(({ from, to }) => from <= since && to >= until);
    const onNew = inUse.filter(({ runs }) => runs === 'new').length / inUse.length;
    const toCanary = since < noticedMin ? canaryShare : 0;
    const share = toCanary + (1 - toCanary) * onNew;
    impact.failures += (until - since) * share * failuresPerMinute;
    impact.peakShare = Math.max(impact.peakShare, share);
    if (share > 0) impact.exposureMin = until;
  }
  return impact;
}
