import { placeOn, ticksOf, type Axis } from 'lockstep/figures/parts/axis.ts';
import { percent, rounded } from 'lockstep/figures/parts/quantity.ts';
import { FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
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
import 'lockstep/figures/parts/plot.css';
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
    name: 'minutes since the new version’s first request',
    min: -deployMin,
    max: state.noticedMin + Math.max(...strategies.map(([, { rollbackMin }]) => rollbackMin)) + deployMin,
  };
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('noticedMin')} label="Fault detected after" print={formatMinutes} />
        <Knob of={bind('share')} label="Canary traffic share" print={(share) => percent(share / 100)} />
        <Knob of={bind('watchMin')} label="Canary bake time" print={formatMinutes} />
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
        Each row is a server. Thin: old version · thick: new version · outline: standby · gap: being
        redeployed. Vertical line: the fault is detected. At 1,000 requests per second, the new version fails
        an extra 4 in 1,000.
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
        aria-label={`${name}: the version that each of ${rows} servers runs over time`}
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
  const left = placeOn(time, from);
  const right = placeOn(time, Math.min(to, time.max));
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
  const upgrade = rolling(state);
  const canaryRelease = canary(state);
  const blueGreenRelease = blueGreen(state);
  const opening = `The rolling upgrade causes ${formatRequests(upgrade.failures)} failed requests, and the rollback takes ${formatRollback(upgrade)}. Blue-green causes ${formatRequests(blueGreenRelease.failures)}, and the rollback takes ${formatRollback(blueGreenRelease)}.`;
  if (noticedMin <= watchMin)
    return `${opening} The canary causes ${formatRequests(canaryRelease.failures)}.`;
  return `${opening} The canary’s bake time is only ${formatMinutes(watchMin)}, so the rollout has already reached other servers: ${formatRequests(canaryRelease.failures)} requests fail, and the rollback takes ${formatRollback(canaryRelease)}.`;
}
