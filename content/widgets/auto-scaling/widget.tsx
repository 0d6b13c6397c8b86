import { useMemo } from 'preact/hooks';
import { BarTable, type BarRow } from 'lockstep/figures/parts/bar-table.tsx';
import { duration, exact, percent, rounded } from 'lockstep/figures/parts/quantity.ts';
import { FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import { dollarsPerHour, fixedFleet, simulate, knobs, totals, type Sample, type State } from './model.ts';
import { CapacityPlot } from './capacity-plot.tsx';
import { summarise } from './summary.ts';
import './widget.css';

const loads = [
  ['sale', 'a sale at 10:00'],
  ['day', 'an ordinary day'],
  ['steady', 'constant'],
] as const;
const measures = [
  ['requests', 'request rate'],
  ['processor', 'CPU utilisation'],
] as const;

const formatPercent = (share: number) => percent(share / 100);
const formatMinutes = (count: number) => (count === 0 ? 'none' : duration(count * 60));
const formatLeadTime = (count: number) => (count === 0 ? 'off' : `${formatMinutes(count)} early`);
const formatGrowth = (share: number) => (share === 900 ? 'tenfold' : formatPercent(share));

/** Auto-scaling under a changing load: rejected requests, and the cost compared with a fixed fleet. */
export function AutoScaling(props: Start<typeof knobs>) {
  const widget = useWidget('auto-scaling', knobs, props);
  const { state, bind, set } = widget;
  const samples = useMemo(() => simulate(state), [state]);
  return (
    <WidgetFrame of={widget}>
      <Choice label="Load" options={loads} value={state.load} onChange={(load) => set({ load })} />
      <Knobs>
        {state.load === 'sale' && <Knob of={bind('growth')} label="Growth per minute" print={formatGrowth} />}
        <Knob of={bind('above')} label="Scale-out threshold" print={formatPercent} />
        <Knob of={bind('startMin')} label="Startup time" print={formatMinutes} />
      </Knobs>
      <CapacityPlot state={state} samples={samples} />
      <Choice
        label="Scale by"
        options={measures}
        value={state.measure}
        onChange={(measure) => set({ measure })}
      />
      <Knobs>
        <Knob of={bind('aheadMin')} label="Scheduled start" print={formatLeadTime} />
        <Knob of={bind('below')} label="Scale-in threshold" print={formatPercent} />
        <Knob of={bind('coolMin')} label="Scale-in cooldown" print={formatMinutes} />
        <Knob of={bind('least')} label="Minimum servers" />
        <Knob of={bind('most')} label="Maximum servers" />
      </Knobs>
      <CostTable state={state} samples={samples} />
      <FigureSummary>{summarise(state, samples)}</FigureSummary>
    </WidgetFrame>
  );
}

/** Compares auto-scaling with a fixed fleet that is sized for the peak. */
function CostTable({ state, samples }: { state: State; samples: readonly Sample[] }) {
  const { rejected, hours, launches } = totals(samples);
  const fixed = fixedFleet(samples, state);
  const max = Math.max(hours, fixed.hours);
  const row = (
    name: string,
    rejectedCount: number,
    serverHours: number,
    starts: number,
    hue: 'own' | 'third',
  ): BarRow => ({
    name,
    cells: [
      rounded(rejectedCount),
      rounded(serverHours, 3),
      `$${(serverHours * dollarsPerHour).toFixed(2)}`,
      exact(starts),
    ],
    bars: [{ share: serverHours / max, hue }],
  });
  return (
    <div class="auto-scaling-bill">
      <BarTable
        caption="Auto-scaling compared with a fixed fleet"
        heads={['fleet', 'rejected', 'server-hours', 'cost', 'starts']}
        rows={[
          row('auto-scaled', rejected, hours, launches, 'own'),
          row(`fixed at ${fixed.servers}`, 0, fixed.hours, 0, 'third'),
        ]}
      />
    </div>
  );
}
