import { placeOn, ticksOf, type Axis } from '../../../src/figures/parts/axis.ts';
import { percent, rounded } from '../../../src/figures/parts/quantity.ts';
import { FigureSummary } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import {
  blueGreen,
  canary,
  deployMin,
  knobs,
  rolling,
  type Release,
  type ServerSpan,
  type State,
} from './model.ts';
import '../../../src/figures/parts/plot.css';
import './widget.css';

const formatMinutes = (value: number) => `${value}\u00a0min`;
const formatRequests = (value: number) => rounded(value < 10 ? Math.round(value) : value);
const formatPeakShare = ({ peakShare }: Release) =>
  peakShare === 1 ? 'all requests' : `up to ${percent(peakShare)} of requests`;
const formatRollback = ({ rollbackMin }: Release) =>
  rollbackMin === 0 ? 'a few seconds' : formatMinutes(rollbackMin);

/** One faulty version under three deployment strategies: their impact, cost and rollback time. */
export function Releases(props: Start<typeof knobs>) {
  const widget = useWidget('releases', knobs, props);
  const { state, bind } = widget;
  const strategies = [
    ['Rolling upgrade', rolling(state)],
    ['Canary release', canary(state)],
    ['Blue-green deployment', blueGreen(state)],
  ] as const;
  const time: Axis = {
    name: 'minutes since the new version got its first request',
    min: -deployMin,
    max: state.noticedMin + Math.max(...strategies.map(([, { rollbackMin }]) => rollbackMin)) + deployMin,
  };
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('noticedMin')} label="Fault is noticed after" print={formatMinutes} />
        <Knob of={bind('share')} label="Canary gets" print={(share) => percent(share / 100)} />
        <Knob of={bind('watchMin')} label="Canary is watched for" print={formatMinutes} />
      </Knobs>
      <div class="releases">
        {strategies.map(([name, release]) => (
          <StrategyTimeline
            key={name}
            name={name}
            release={release}
            time={time}
            noticedMin={state.noticedMin}
          />
        ))}
        <TimeAxis time={time} />
      </div>
      <p class="figure-key">
        Each row is a server. Thin: old version · thick: new version · outline: stands by · gap: being
        changed. Upright line: the fault is noticed. 1,000 requests a second; the new version fails 4 in
        1,000.
      </p>
      <FigureSummary>{summarise(state)}</FigureSummary>
    </WidgetFrame>
  );
}

interface StrategyTimelineProps {
  name: string;
  release: Release;
  time: Axis;
  noticedMin: number;
}

/** The figures for one strategy, above a timeline of its servers. */
function StrategyTimeline({ name, release, time, noticedMin }: StrategyTimelineProps) {
  const rows = release.fleet.length;
  return (
    <div>
      <p class="releases-name">
        <strong>{name}</strong>
        <span>{formatRequests(release.failures)} failures</span>
        <span>{formatPeakShare(release)}</span>
        <span>for {formatMinutes(release.exposureMin)}</span>
        <span>{rows} servers</span>
      </p>
      <svg
        viewBox={`0 0 100 ${rows}`}
        preserveAspectRatio="none"
        style={{ height: `${rows * 0.5}rem` }}
        role="img"
        aria-label={`${name}: what each of ${rows} servers does, minute by minute`}
      >
        {release.fleet.flatMap((spans, row) =>
          spans.map((span) => <SpanBar key={`${row} ${span.from}`} span={span} row={row} time={time} />),
        )}
        <path class="releases-noticed" d={`M${placeOn(time, noticedMin)} 0V${rows}`} />
      </svg>
    </div>
  );
}

const thickness = { old: 0.3, new: 0.8, idle: 0.5 };

function SpanBar({ span: { from, to, runs }, row, time }: { span: ServerSpan; row: number; time: Axis }) {
  const [left, right] = [placeOn(time, from), placeOn(time, Math.min(to, time.max))];
  const height = thickness[runs];
  return (
    <rect class={`is-${runs}`} x={left} y={row + (1 - height) / 2} width={right - left} height={height} />
  );
}

function TimeAxis({ time }: { time: Axis }) {
  return (
    <div class="releases-minutes" aria-hidden="true">
      {ticksOf(time).map((tick) => (
        <span
          key={tick}
          class={`plot-x-tick${placeOn(time, tick) > 97 ? ' is-last' : ''}`}
          style={{ left: `${placeOn(time, tick)}%` }}
        >
          {tick}
        </span>
      ))}
      <p class="plot-x-name">{time.name}</p>
    </div>
  );
}

function summarise(state: State): string {
  const { noticedMin, watchMin } = state;
  const [upgrade, canaryRelease, blueGreenRelease] = [rolling(state), canary(state), blueGreen(state)];
  const opening = `The rolling upgrade makes ${formatRequests(upgrade.failures)} requests fail, and going back takes ${formatRollback(upgrade)}. With blue-green, ${formatRequests(blueGreenRelease.failures)} fail, and going back takes ${formatRollback(blueGreenRelease)}.`;
  if (noticedMin <= watchMin)
    return `${opening} The canary stops at ${formatRequests(canaryRelease.failures)}.`;
  return `${opening} The canary was watched for only ${formatMinutes(watchMin)}, so the other servers were already getting the new version: ${formatRequests(canaryRelease.failures)} fail, and going back takes ${formatRollback(canaryRelease)}.`;
}
