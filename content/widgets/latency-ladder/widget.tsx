import { placeOn, ticksOf, type Axis } from 'lockstep/figures/parts/axis.ts';
import { duration, rounded } from 'lockstep/figures/parts/quantity.ts';
import { FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import { speedupSince2012, knobs, selectOperations, geometricMean, type State } from './model.ts';
import type { Operation } from './latencies.ts';
import './widget.css';

const filters = [
  ['all', 'everything'],
  ['processor', 'CPU and memory'],
  ['disk', 'disks'],
  ['network', 'networks'],
] as const;

const scales = [
  ['time', 'actual'],
  ['human', 'if 1 ns took 2 s'],
] as const;

/** Latencies from the L1 cache to a transatlantic round trip, in 2012 and 2025, on a logarithmic scale. */
export function LatencyLadder(props: Start<typeof knobs>) {
  const widget = useWidget('latency-ladder', knobs, props);
  const { state, set } = widget;
  const rows = selectOperations(state);
  return (
    <WidgetFrame of={widget}>
      <Choice label="Show" options={filters} value={state.show} onChange={(show) => set({ show })} />
      <Choice label="Time scale" options={scales} value={state.as} onChange={(as) => set({ as })} />
      <Knobs>
        <Knob of={widget.bind('times')} label="Repetitions" print={(times) => `${rounded(times)} ×`} />
      </Knobs>
      <LatencyTable rows={rows} />
      <FigureSummary>{summarise(rows, state)}</FigureSummary>
    </WidgetFrame>
  );
}

function LatencyTable({ rows }: { rows: readonly Operation[] }) {
  const all = rows.flatMap(({ in2012, in2025 }) => [in2012 ?? in2025[0], ...in2025]);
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
                class={isLabelled(index, ticks.length) ? undefined : 'is-spare'}
                style={positionStyle(axis, tick)}
              >
                {duration(tick, 1)}
              </span>
            ))}
          </td>
        </tr>
      </thead>
      <tbody role="rowgroup">
        {rows.map((operation) => (
          <OperationRow key={operation.name} operation={operation} axis={axis} ticks={ticks} />
        ))}
      </tbody>
    </table>
  );
}

/** With many ticks, only every third is labelled, so that the labels do not overlap. */
const isLabelled = (index: number, count: number): boolean => count < 6 || index % 3 === 0;

const positionStyle = (axis: Axis, value: number) => ({ left: `${placeOn(axis, value)}%` });

interface OperationRowProps {
  operation: Operation;
  axis: Axis;
  ticks: readonly number[];
}

function OperationRow({ operation: { name, in2012, in2025, note }, axis, ticks }: OperationRowProps) {
  const from = placeOn(axis, in2025[0]);
  const to = placeOn(axis, in2025[1]);
  return (
    <tr role="row">
      <th role="rowheader" scope="row" class="ladder-name">
        {name}
      </th>
      <td role="cell">{in2012 === undefined ? '–' : duration(in2012, 2)}</td>
      <td role="cell">{formatRange(in2025)}</td>
      <td role="cell" class="ladder-chart" title={note}>
        <span class="visually-hidden">{note}</span>
        {ticks.map((tick) => (
          <i key={tick} class="ladder-tick" style={positionStyle(axis, tick)} />
        ))}
        <i class="ladder-now" style={{ left: `${from}%`, width: `${to - from}%` }} />
        {in2012 !== undefined && <i class="ladder-then" style={positionStyle(axis, in2012)} />}
      </td>
    </tr>
  );
}

/** Formats a range such as `50–100 µs`, giving the unit once if both ends share it. */
function formatRange([min, max]: Operation['in2025']): string {
  const from = duration(min, 2);
  const to = duration(max, 2);
  if (from === to) return from;
  const [number = '', unit = ''] = from.split('\u00a0');
  return to.endsWith(`\u00a0${unit}`) ? `${number}–${to}` : `${from} – ${to}`;
}

function summarise(rows: readonly Operation[], { times }: State): string {
  const mostImproved = rows.reduce((best, operation) =>
    (speedupSince2012(operation) ?? 0) > (speedupSince2012(best) ?? 0) ? operation : best,
  );
  const first = rows[0];
  const last = rows.at(-1);
  if (!first || !last) return '';
  const span = geometricMean(last.in2025) / geometricMean(first.in2025);
  const each = times > 1 ? `The times are for ${rounded(times)} sequential operations. ` : '';
  return `${each}The last operation takes ${rounded(span, 1)} times as long as the first. The biggest change since 2012 is “${mostImproved.name}”, now ${rounded(speedupSince2012(mostImproved) ?? 1, 2)} times as fast.`;
}
