import { placeOn, ticksOf, type Axis } from '../../../src/figures/parts/axis.ts';
import { duration, rounded } from '../../../src/figures/parts/quantity.ts';
import { Said } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import { faster, knobs, ladder, middle, type State } from './model.ts';
import type { Rung } from './numbers.ts';
import './widget.css';

const shows = [
  ['all', 'everything'],
  ['processor', 'processor and memory'],
  ['disk', 'disks'],
  ['network', 'networks'],
] as const;

const scales = [
  ['time', 'real'],
  ['human', 'if 1 ns took 2 s'],
] as const;

/** Latencies from the L1 cache to a transatlantic round trip, in 2012 and 2025, on a logarithmic scale. */
export function LatencyLadder(start: Start<typeof knobs>) {
  const widget = useWidget('latency-ladder', knobs, start);
  const { state, set } = widget;
  const rows = ladder(state);
  return (
    <WidgetFrame of={widget}>
      <Choice label="Show" options={shows} value={state.show} onChange={(show) => set({ show })} />
      <Choice label="Times" options={scales} value={state.as} onChange={(as) => set({ as })} />
      <Knobs>
        <Knob of={widget.bind('times')} label="Repeated" print={(times) => `${rounded(times)} ×`} />
      </Knobs>
      <Ladder rows={rows} />
      <Said>{sentence(rows, state)}</Said>
    </WidgetFrame>
  );
}

function Ladder({ rows }: { rows: readonly Rung[] }) {
  const all = rows.flatMap(({ then, now }) => [then ?? now[0], ...now]);
  const axis: Axis = {
    name: 'time',
    min: 10 ** Math.floor(Math.log10(Math.min(...all))),
    max: 10 ** Math.ceil(Math.log10(Math.max(...all))),
    log: true,
  };
  const ticks = ticksOf(axis);
  return (
    <table class="ladder" role="table">
      <caption class="visually-hidden">Latencies in 2012 and about 2025</caption>
      <thead role="rowgroup">
        <tr role="row">
          <th role="columnheader" scope="col" class="ladder-name">
            operation
          </th>
          <th role="columnheader" scope="col">
            <i class="ladder-then" aria-hidden="true" /> 2012
          </th>
          <th role="columnheader" scope="col">
            <i class="ladder-now" aria-hidden="true" /> 2025
          </th>
          <td role="cell" class="ladder-scale" aria-hidden="true">
            {ticks.map((tick, index) => (
              <span
                key={tick}
                class={isKept(index, ticks.length) ? undefined : 'is-spare'}
                style={at(axis, tick)}
              >
                {duration(tick, 1)}
              </span>
            ))}
          </td>
        </tr>
      </thead>
      <tbody role="rowgroup">
        {rows.map((rung) => (
          <Row key={rung.name} rung={rung} axis={axis} ticks={ticks} />
        ))}
      </tbody>
    </table>
  );
}

/** With many ticks, only every third is labelled, so that the labels do not overlap. */
const isKept = (index: number, count: number): boolean => count < 6 || index % 3 === 0;

const at = (axis: Axis, value: number) => ({ left: `${placeOn(axis, value)}%` });

interface RowProps {
  rung: Rung;
  axis: Axis;
  ticks: readonly number[];
}

function Row({ rung: { name, then, now, note }, axis, ticks }: RowProps) {
  const [from, to] = [placeOn(axis, now[0]), placeOn(axis, now[1])];
  return (
    <tr role="row">
      <th role="rowheader" scope="row" class="ladder-name">
        {name}
      </th>
      <td role="cell">{then === undefined ? '–' : duration(then, 2)}</td>
      <td role="cell">{range(now)}</td>
      <td role="cell" class="ladder-chart" title={note}>
        <span class="visually-hidden">{note}</span>
        {ticks.map((tick) => (
          <i key={tick} class="ladder-tick" style={at(axis, tick)} />
        ))}
        <i class="ladder-now" style={{ left: `${from}%`, width: `${to - from}%` }} />
        {then !== undefined && <i class="ladder-then" style={at(axis, then)} />}
      </td>
    </tr>
  );
}

/** Formats a range such as `50–100 µs`, giving the unit once if both ends share it. */
function range([least, most]: Rung['now']): string {
  const [from = '', to = ''] = [duration(least, 2), duration(most, 2)];
  if (from === to) return from;
  const [number = '', unit = ''] = from.split('\u00a0');
  return to.endsWith(`\u00a0${unit}`) ? `${number}–${to}` : `${from} – ${to}`;
}

function sentence(rows: readonly Rung[], { times }: State): string {
  const moved = rows.reduce((best, rung) => ((faster(rung) ?? 0) > (faster(best) ?? 0) ? rung : best));
  const [first, last] = [rows[0], rows.at(-1)];
  if (!first || !last) return '';
  const span = middle(last.now) / middle(first.now);
  const each = times > 1 ? `The times are for ${rounded(times)} of each, one after the other. ` : '';
  return `${each}The last line takes ${rounded(span, 1)} times as long as the first. The biggest change since 2012 is “${moved.name}”, now ${rounded(faster(moved) ?? 1, 2)} times as fast.`;
}
