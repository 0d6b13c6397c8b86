import type { StateOf } from '../../../src/figures/parts/fragment.ts';
import { numberKnob } from '../../../src/figures/parts/knobs.ts';

const minutes = [1, 2, 3, 5, 7, 10, 15, 20, 30, 45, 60];

export const knobs = {
  /** Minutes from the new version's first request until the fault is detected. */
  noticedMin: numberKnob(10, minutes),
  /** The canary's share of the traffic, in percent. */
  share: numberKnob(1, [1, 2, 5, 10, 20, 30, 40, 50]),
  /** How long the canary is watched before the rolling upgrade of the other servers starts. */
  watchMin: numberKnob(10, minutes),
};
export type State = StateOf<typeof knobs>;

/** The number of servers that the load needs, and the minutes to deploy a version to one. */
export const servers = 10;
export const installMin = 3;
/** The new version fails an additional 0.4 % of 1,000 requests per second. */
const failuresPerMinute = 1_000 * 60 * 0.004;

/** What a server runs during an interval. Between two spans, it is being redeployed. */
export interface Span {
  from: number;
  to: number;
  does: 'old' | 'new' | 'idle';
}

export interface Release {
  /** The timeline of each billed server. The new version gets its first request at minute 0. */
  fleet: Span[][];
  /** Minutes from detection until the rollback is complete; 0 if it only switches the load balancer. */
  backMin: number;
  /** Total requests that fail because of the new version. */
  failures: number;
  /** The peak share of traffic on the new version. */
  worst: number;
  /** Minutes until the new version serves its last request. */
  metMin: number;
}

/** Upgrades one server at a time, and rolls back the same way once the fault is detected. */
export function rolling(
  { noticedMin }: Pick<State, 'noticedMin'>,
  startMin = -installMin,
  aside = 0,
): Release {
  const begun = Math.ceil((noticedMin - startMin) / installMin);
  const changed = Math.max(0, Math.min(servers, begun));
  const fleet = Array.from({ length: servers }, (_, server): Span[] => {
    if (server >= changed) return [{ from: -installMin, to: Infinity, does: 'old' }];
    const out = startMin + server * installMin;
    const back = noticedMin + (changed - 1 - server) * installMin;
    const spans: Span[] = [
      { from: -installMin, to: out, does: 'old' },
      { from: out + installMin, to: back, does: 'new' },
      { from: back + installMin, to: Infinity, does: 'old' },
    ];
    return spans.filter(({ from, to }) => to > from);
  });
  const backMin = changed * installMin;
  return { fleet, backMin, ...harmOf(fleet, noticedMin, noticedMin + backMin, aside) };
}

/** Extra servers take a share of the traffic and are watched before the other servers are upgraded. */
export function canary(state: State): Release {
  const { noticedMin, share, watchMin } = state;
  const rest = rolling(state, watchMin, share / 100);
  const additional = Math.ceil((servers * share) / 100);
  const canaries = Array.from({ length: additional }, (): Span[] => [
    { from: 0, to: noticedMin, does: 'new' },
  ]);
  return { ...rest, fleet: [...canaries, ...rest.fleet] };
}

/** A second fleet takes all traffic in one switch, while the first stays on standby. */
export function blueGreen({ noticedMin }: Pick<State, 'noticedMin'>): Release {
  const blue: Span[] = [
    { from: -installMin, to: 0, does: 'old' },
    { from: 0, to: noticedMin, does: 'idle' },
    { from: noticedMin, to: Infinity, does: 'old' },
  ];
  const green: Span[] = [
    { from: 0, to: noticedMin, does: 'new' },
    { from: noticedMin, to: Infinity, does: 'idle' },
  ];
  const fleet = [blue, green].flatMap((spans) => Array.from({ length: servers }, () => spans));
  return { fleet, backMin: 0, ...harmOf(fleet, noticedMin, noticedMin, 0) };
}

/**
 * The impact of the new version from minute 0 to `endMin`. The canary gets `canaryShare` of the traffic until
 * the fault is detected, and the rest is spread evenly over the active servers.
 */
function harmOf(
  fleet: readonly Span[][],
  noticedMin: number,
  endMin: number,
  aside: number,
): Pick<Release, 'failures' | 'worst' | 'metMin'> {
  const spans = fleet.flat().filter(({ does }) => does !== 'idle');
  const changes = spans
    .flatMap(({ from, to }) => [from, to])
    .filter((minute) => minute > 0 && minute < endMin);
  const moments = [...new Set([0, noticedMin, endMin, ...changes])].sort((a, b) => a - b);
  const harm = { failures: 0, worst: 0, metMin: 0 };
  for (const [index, until] of moments.slice(1).entries()) {
    const since = moments[index] ?? 0;
    const inUse = spans.filter(({ from, to }) => from <= since && to >= until);
    const onNew = inUse.filter(({ does }) => does === 'new').length / inUse.length;
    const toCanary = since < noticedMin ? aside : 0;
    const share = toCanary + (1 - toCanary) * onNew;
    harm.failures += (until - since) * share * failuresPerMinute;
    harm.worst = Math.max(harm.worst, share);
    if (share > 0) harm.metMin = until;
  }
  return harm;
}
