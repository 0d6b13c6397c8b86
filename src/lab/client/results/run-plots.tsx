import { useEffect, useState } from 'preact/hooks';
import { Button } from '../../../figures/parts/button.tsx';
import { roundUp, type Axis } from '../../../figures/parts/axis.ts';
import { wantsLessMotion } from '../../../figures/parts/player.ts';
import { Plot, type Hue, type Mark, type Point } from '../../../figures/parts/plot.tsx';
import { rounded } from '../../../figures/parts/quantity.ts';
import { Scrubber } from '../../../figures/parts/scrubber.tsx';
import type { Design } from '../../model/design.ts';
import { formatPeriod } from '../../model/format.ts';
import type { IntervalResult, SimulationResult } from '../../model/result.ts';
import { formatMs, formatRate, titleOf } from './labels.ts';
import { tellingMoment } from './verdict.ts';
import './run-views.css';

export interface RunPlotsProps {
  design: Design;
  result: SimulationResult;
  /** Whose backlog to plot. By default, the longest. */
  component: string | undefined;
  /** The index of the chosen interval, or undefined for the whole run. */
  moment: number | undefined;
  onMoment: (moment: number | undefined) => void;
}

/** How long each interval is shown during a replay. */
const replayStepMs = 200;

const dataSeries = {
  lost: 'lost writes',
  duplicates: 'duplicates',
  deadLetters: 'dead letters',
  stale: 'stale reads',
};

const compact = (value: number): string =>
  value.toLocaleString('en', { notation: 'compact' }).replace('K', 'k');

/** Goodput, latency, backlog, faults and harm to the data over time, with a scrubber that chooses an interval. */
export function RunPlots({ design, result, component, moment, onMoment }: RunPlotsProps) {
  const [isPlaying, setPlaying] = useState(false);
  const count = result.moments.length;
  useEffect(() => {
    const next = moment === undefined ? 0 : moment + 1;
    if (next >= count) setPlaying(false);
    const timer = isPlaying && next < count ? setTimeout(onMoment, replayStepMs, next) : undefined;
    return () => clearTimeout(timer);
  }, [isPlaying, moment, count]);
  if (count === 0) return null;
  const { moments, seconds, parts, happenings } = result;
  const chosen = moments[moment ?? -1];
  const ranked = Object.keys(parts).toSorted(
    (a, b) => (parts[b]?.longestQueue ?? 0) - (parts[a]?.longestQueue ?? 0),
  );
  const queued = component !== undefined && parts[component]?.longestQueue ? component : (ranked[0] ?? '');
  const points = (of: (interval: IntervalResult) => number): Point[] =>
    moments.map((interval) => [interval.atMs / 1_000, of(interval)]);
  const sent = points((each) => each.sent);
  const good = points((each) => each.good);
  const latency = points((each) => each.p99Ms);
  const backlog = points((each) => each.queue[queued] ?? 0);
  const harms = (Object.keys(dataSeries) as (keyof typeof dataSeries)[])
    .map((key) => ({ name: dataSeries[key], rates: points((each) => ((each[key] ?? 0) * count) / seconds) }))
    .filter(({ rates }) => rates.some(([, rate]) => rate > 0));
  // A fault that hits several components has an event for each.
  const events = happenings.filter(
    (one) =>
      one.label && one === happenings.find(({ label, atMs }) => label === one.label && atMs === one.atMs),
  );

  const cursor: Mark[] = chosen ? [{ kind: 'rule', x: chosen.atMs / 1_000, hue: 'ink' }] : [];
  const ticks = [0, seconds / 2, seconds];
  const time: Axis = { name: '', min: 0, max: seconds, ticks, print: (at) => `${rounded(at)} s` };

  /** A small plot over the length of the run. */
  const plot = (name: string, values: readonly Point[], marks: readonly Mark[] = filled(values)) => {
    const peak = Math.max(...values.map(([, value]) => value));
    const max = roundUp(Math.max(2, peak * 1.05));
    const faults = events.map(({ atMs, forMs }): Mark => {
      const from = atMs / 1_000;
      const to = (atMs + (forMs ?? 0)) / 1_000;
      return forMs
        ? { kind: 'bars', bars: [[from, to, max]], hue: 'soft' }
        : { kind: 'rule', x: from, hue: 'third', dash: true };
    });
    return (
      <Plot
        key={name}
        x={time}
        y={{ name, min: 0, max, ticks: [0, Math.floor(max / 2), max], print: compact }}
        height={3.5}
        gutter={4}
        says={`${name} over time. The peak is ${rounded(peak)}.`}
        marks={[...faults, ...cursor, ...marks]}
      />
    );
  };
  const words = chosen
    ? `At ${formatMs(chosen.atMs)}: ${harms.map(({ name, rates }) => `${name} ${formatRate(rates[moment ?? 0]?.[1] ?? 0)}, `).join('')}goodput ${formatRate(chosen.good)}, p99 ${chosen.p99Ms > 0 ? formatMs(chosen.p99Ms) : '–'}`
    : 'Mean of the whole run';
  /** With reduced motion, the first press goes to the worst moment and stays there. */
  const replay = (): void => {
    if (wantsLessMotion() && moment === undefined && !result.met) return onMoment(tellingMoment(result));
    if (moment === count - 1) onMoment(undefined);
    setPlaying(!isPlaying);
  };

  return (
    <div class="run-plots">
      {events.length > 0 && (
        <ul class="run-faults" aria-label="Faults">
          {events.map(({ label, atMs, forMs }, index) => (
            <li key={index} class={forMs ? 'is-band' : undefined}>
              {label}{' '}
              {forMs
                ? `from ${formatPeriod(atMs, Math.min(atMs + forMs, seconds * 1_000))}`
                : `at ${formatMs(atMs)}`}
            </li>
          ))}
        </ul>
      )}
      <div>
        {harms.map(({ name, rates }) => plot(`${name}, /s`, rates))}
        {plot('goodput and load (dashed), /s', sent, [
          ...filled(good, 'own'),
          { kind: 'line', points: sent, hue: 'other', dash: true },
        ])}
        {plot('p99 latency, ms', latency, [
          ...splitAtZeros(latency).map((part): Mark => ({ kind: 'line', points: part, hue: 'own' })),
          { kind: 'rule', y: design.objective.p99Ms, hue: 'soft', dash: true },
        ])}
        {(harms.length === 0 || backlog.some(([, length]) => length > 10)) &&
          plot(parts[queued]?.longestQueue ? `backlog of ${titleOf(design, queued)}` : 'backlog', backlog)}
      </div>
      <p class="run-scrubber needs-script">
        <Button onPress={replay}>{isPlaying ? 'Pause' : 'Replay'}</Button>
        <Scrubber
          label="Time"
          last={moments.length}
          position={chosen ? (moment ?? 0) + 1 : 0}
          words={words}
          onMove={(position) => onMoment(position === 0 ? undefined : position - 1)}
        />
        <span>{words}</span>
      </p>
    </div>
  );
}

const filled = (points: readonly Point[], hue: Hue = 'other'): Mark[] =>
  (['area', 'line'] as const).map((kind) => ({ kind, points, hue }));

/** An interval in which no request succeeded has no latency, so the line has a gap there. */
function splitAtZeros(points: readonly Point[]): Point[][] {
  const parts: Point[][] = [[]];
  for (const point of points) {
    if (point[1] > 0) parts.at(-1)?.push(point);
    else parts.push([]);
  }
  return parts.filter(({ length }) => length > 0);
}
