import { useMemo } from 'preact/hooks';
import { BarTable, type BarRow } from '../../../src/figures/parts/bar-table.tsx';
import { duration, exact, percent, rounded } from '../../../src/figures/parts/quantity.ts';
import { Said } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import { dollarsPerHour, fixedFleet, history, knobs, totals, type Moment, type State } from './model.ts';
import { Course } from './course.tsx';
import { sentence } from './say.ts';
import './widget.css';

const loads = [
  ['sale', 'a sale at 10:00'],
  ['day', 'an ordinary day'],
  ['steady', 'constant'],
] as const;
const measures = [
  ['requests', 'requests received'],
  ['processor', 'processor usage'],
] as const;

const busy = (share: number) => percent(share / 100);
const minutes = (count: number) => (count === 0 ? 'none' : duration(count * 60));
const ahead = (count: number) => (count === 0 ? 'off' : `${minutes(count)} early`);
const growth = (share: number) => (share === 900 ? 'tenfold' : busy(share));

/** Auto-scaling under a changing load: rejected requests, and the cost compared with a fixed fleet. */
export function AutoScaling(start: Start<typeof knobs>) {
  const widget = useWidget('auto-scaling', knobs, start);
  const { state, bind, set } = widget;
  const moments = useMemo(() => history(state), [state]);
  return (
    <WidgetFrame of={widget}>
      <Choice label="Load" options={loads} value={state.load} onChange={(load) => set({ load })} />
      <Knobs>
        {state.load === 'sale' && <Knob of={bind('growth')} label="Growth per minute" print={growth} />}
        <Knob of={bind('above')} label="Add more if busy over" print={busy} />
        <Knob of={bind('startMin')} label="Start-up time" print={minutes} />
      </Knobs>
      <Course state={state} moments={moments} />
      <Choice
        label="Scale by"
        options={measures}
        value={state.measure}
        onChange={(measure) => set({ measure })}
      />
      <Knobs>
        <Knob of={bind('aheadMin')} label="Scheduled start" print={ahead} />
        <Knob of={bind('below')} label="Remove one if busy under" print={busy} />
        <Knob of={bind('coolMin')} label="Wait before removing" print={minutes} />
        <Knob of={bind('least')} label="Fewest machines" />
        <Knob of={bind('most')} label="Most machines" />
      </Knobs>
      <Bill state={state} moments={moments} />
      <Said>{sentence(state, moments)}</Said>
    </WidgetFrame>
  );
}

/** Compares auto-scaling with a fixed fleet that is sized for the peak. */
function Bill({ state, moments }: { state: State; moments: readonly Moment[] }) {
  const { refused, hours, started } = totals(moments);
  const fixed = fixedFleet(moments, state);
  const most = Math.max(hours, fixed.hours);
  const row = (
    name: string,
    lost: number,
    machineHours: number,
    starts: number,
    hue: 'own' | 'third',
  ): BarRow => ({
    name,
    cells: [
      rounded(lost),
      rounded(machineHours, 3),
      `$${(machineHours * dollarsPerHour).toFixed(2)}`,
      exact(starts),
    ],
    bars: [{ share: machineHours / most, hue }],
  });
  return (
    <div class="auto-scaling-bill">
      <BarTable
        caption="Auto-scaling compared with a fixed number of machines"
        heads={['machines', 'refused', 'machine-hours', 'cost', 'starts']}
        rows={[
          row('auto-scaled', refused, hours, started, 'own'),
          row(`always ${fixed.machines}`, 0, fixed.hours, 0, 'third'),
        ]}
      />
    </div>
  );
}
