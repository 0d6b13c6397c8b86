import { placeOn, ticksOf, type Axis } from '../../../src/figures/parts/axis.ts';
import { percent, rounded } from '../../../src/figures/parts/quantity.ts';
import { Said } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import {
  blueGreen,
  canary,
  installMin,
  knobs,
  rolling,
  type Release,
  type Span,
  type State,
} from './model.ts';
import '../../../src/figures/parts/plot.css';
import './widget.css';

const minutes = (value: number) => `${value}\u00a0min`;
const requests = (value: number) => rounded(value < 10 ? Math.round(value) : value);
const atWorst = ({ worst }: Release) =>
  worst === 1 ? 'all requests' : `up to ${percent(worst)} of requests`;
const wayBack = ({ backMin }: Release) => (backMin === 0 ? 'a few seconds' : minutes(backMin));

/** One faulty version under three deployment strategies: their impact, cost and rollback time. */
export function Releases(start: Start<typeof knobs>) {
  const widget = useWidget('releases', knobs, start);
  const { state, bind } = widget;
  const ways = [
    ['Rolling upgrade', rolling(state)],
    ['Canary release', canary(state)],
    ['Blue-green deployment', blueGreen(state)],
  ] as const;
  const time: Axis = {
    name: 'minutes since the new version got its first request',
    min: -installMin,
    max: state.noticedMin + Math.max(...ways.map(([, { backMin }]) => backMin)) + installMin,
  };
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('noticedMin')} label="Fault is noticed after" print={minutes} />
        <Knob of={bind('share')} label="Canary gets" print={(share) => percent(share / 100)} />
        <Knob of={bind('watchMin')} label="Canary is watched for" print={minutes} />
      </Knobs>
      <div class="releases">
        {ways.map(([name, release]) => (
          <Way key={name} name={name} release={release} time={time} noticedMin={state.noticedMin} />
        ))}
        <Minutes time={time} />
      </div>
      <p class="figure-key">
        Each row is a server. Thin: old version · thick: new version · outline: stands by · gap: being
        changed. Upright line: the fault is noticed. 1,000 requests a second; the new version fails 4 in
        1,000.
      </p>
      <Said>{sentence(state)}</Said>
    </WidgetFrame>
  );
}

interface WayProps {
  name: string;
  release: Release;
  time: Axis;
  noticedMin: number;
}

/** The figures for one strategy, above a timeline of its servers. */
function Way({ name, release, time, noticedMin }: WayProps) {
  const rows = release.fleet.length;
  return (
    <div>
      <p class="releases-name">
        <strong>{name}</strong>
        <span>{requests(release.failures)} failures</span>
        <span>{atWorst(release)}</span>
        <span>for {minutes(release.metMin)}</span>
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
          spans.map((span) => <Cell key={`${row} ${span.from}`} span={span} row={row} time={time} />),
        )}
        <path class="releases-noticed" d={`M${placeOn(time, noticedMin)} 0V${rows}`} />
      </svg>
    </div>
  );
}

const thickness = { old: 0.3, new: 0.8, idle: 0.5 };

function Cell({ span: { from, to, does }, row, time }: { span: Span; row: number; time: Axis }) {
  const [left, right] = [placeOn(time, from), placeOn(time, Math.min(to, time.max))];
  const height = thickness[does];
  return (
    <rect class={`is-${does}`} x={left} y={row + (1 - height) / 2} width={right - left} height={height} />
  );
}

function Minutes({ time }: { time: Axis }) {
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

function sentence(state: State): string {
  const { noticedMin, watchMin } = state;
  const [upgrade, bird, switched] = [rolling(state), canary(state), blueGreen(state)];
  const begin = `The rolling upgrade makes ${requests(upgrade.failures)} requests fail, and going back takes ${wayBack(upgrade)}. With blue-green, ${requests(switched.failures)} fail, and going back takes ${wayBack(switched)}.`;
  if (noticedMin <= watchMin) return `${begin} The canary stops at ${requests(bird.failures)}.`;
  return `${begin} The canary was watched for only ${minutes(watchMin)}, so the other servers were already getting the new version: ${requests(bird.failures)} fail, and going back takes ${wayBack(bird)}.`;
}
