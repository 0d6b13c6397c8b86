import { roundUp } from 'lockstep/figures/parts/axis.ts';
import { evenly } from 'lockstep/figures/parts/knobs.ts';
import { Plot, type Mark, type Point } from 'lockstep/figures/parts/plot.tsx';
import { FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import { alertInterval, windowAverage, knobs, summarise, threshold, type State } from './model.ts';

const plotMinutes = 120;
const formatMinutes = (value: number): string => `${value}\u00a0min`;
const formatPercent = (value: number): string => `${value}\u00a0%`;

/** When an alert on a moving average of the error rate fires, and when it resolves. */
export function BurnRate(props: Start<typeof knobs>) {
  const widget = useWidget('burn-rate', knobs, props);
  const { state, bind } = widget;
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('errors')} label="Error rate" print={formatPercent} />
        <Knob of={bind('lastsMin')} label="Incident duration" print={formatMinutes} />
        <Knob of={bind('windowMin')} label="Alert window" print={formatMinutes} />
      </Knobs>
      <Plot
        x={{
          name: 'minutes since the first error',
          min: 0,
          max: plotMinutes,
          ticks: evenly(0, plotMinutes, 30),
        }}
        y={{ name: 'error rate', min: 0, max: roundUp(Math.max(3, state.errors)), print: formatPercent }}
        says={summarise(state)}
        marks={buildMarks(state)}
      />
      <p class="figure-key">
        Shaded: actual error rate · solid: average over the window · dashed: alert threshold,{' '}
        {formatPercent(threshold)}.
      </p>
      <FigureSummary>{summarise(state)}</FigureSummary>
    </WidgetFrame>
  );
}

function buildMarks(state: State): Mark[] {
  const alert = alertInterval(state);
  const marks: Mark[] = [
    { kind: 'area', points: [0, state.lastsMin].map((at): Point => [at, state.errors]), hue: 'other' },
    { kind: 'rule', y: threshold, hue: 'soft', dash: true },
    {
      kind: 'line',
      points: evenly(0, plotMinutes, 1).map((at): Point => [at, windowAverage(state, at)]),
      hue: 'own',
    },
  ];
  if (alert)
    marks.push({
      kind: 'dot',
      x: alert.from,
      y: threshold,
      hue: 'ink',
      name: 'alert',
      side: alert.from < 10 ? 'right' : 'above',
    });
  return marks;
}
