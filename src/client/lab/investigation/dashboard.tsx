/** What an engineer on call would see of a run: graphs, settings and traces, without its faults and its blame. */
import { useMemo, useState } from 'preact/hooks';
import { sum } from '../../../domain/sum.ts';
import type { Mark, Point } from '../../../figures/parts/plot.tsx';
import { rounded } from '../../../figures/parts/quantity.ts';
import { describeSetting, metricsKey, settingLabel } from '../../../lab/challenge/describe.ts';
import { callRulesOf, rulesOf, settingSchemas } from '../../../lab/challenge/rules.ts';
import type { Challenge, SettingRules } from '../../../lab/challenge/schema.ts';
import type { Measurement } from '../../../lab/engine/measure.ts';
import type { ComponentKind } from '../../../lab/model/components.ts';
import type { Design } from '../../../lab/model/design.ts';
import type { IntervalResult } from '../../../lab/model/result.ts';
import { Diagram } from '../diagram/diagram.tsx';
import { layOut } from '../diagram/layout.ts';
import { failureRows, titleOf } from '../results/labels.ts';
import { MetricsTable } from '../results/metrics-table.tsx';
import { Findings } from '../results/run-analysis.tsx';
import { filled, RunPlots, TimePlot } from '../results/run-plots.tsx';

interface DashboardProps {
  challenge: Challenge;
  design: Design;
  result: Measurement;
}

export function Dashboard({ challenge, design, result }: DashboardProps) {
  const ids = Object.keys(design.parts);
  const [picked, setPicked] = useState(
    ids.find((id) => design.parts[id]?.kind === 'service') ?? ids[0] ?? '',
  );
  const [moment, setMoment] = useState<number>();
  const layout = useMemo(() => layOut(design), [design]);
  const observed = { ...result, happenings: [] };
  const failedCalls = result.parts[picked]?.failed ?? 0;
  return (
    <div class="investigation-main">
      <h2>The whole system</h2>
      <p class="soft">{metricsKey}</p>
      <RunPlots
        design={design}
        result={observed}
        component={undefined}
        moment={moment}
        onMoment={setMoment}
        wholeRunLabel="Choose a time to read the graphs’ values"
      />
      <h2>Each component</h2>
      <div class="dashboard-components">
        <div class="dashboard-diagram">
          <p class="soft">Select one to see its graphs.</p>
          <Diagram
            design={design}
            layout={layout}
            load={result.load}
            label="Components"
            picked={picked}
            onPick={setPicked}
          />
        </div>
        <section class="run-plots" aria-labelledby="dashboard-component">
          <h3 id="dashboard-component">{titleOf(design, picked)}</h3>
          <ComponentPlots id={picked} kind={design.parts[picked]?.kind} result={result} moment={moment} />
          {failedCalls > 0 && (
            <p>Calls that failed here during the run: {failedCalls.toLocaleString('en')}.</p>
          )}
          {describeSettings(challenge, design, picked).map((text) => (
            <p key={text} class="soft">
              {text}
            </p>
          ))}
        </section>
      </div>
      <h2>Traces</h2>
      <div class="run-analysis">
        <Findings design={design} result={observed} heading="h3" />
        {result.failures.length > 0 && (
          <MetricsTable caption="Errors, as a share of all requests" rows={failureRows(design, result)} />
        )}
      </div>
    </div>
  );
}

interface Series {
  name: string;
  of: (interval: IntervalResult, id: string) => number | undefined;
  /** It is drawn in percent, on the same scale for every component. */
  isShare?: boolean;
}

function seriesOf(kind: ComponentKind | undefined): Series[] {
  if (kind === 'clients')
    return [{ name: 'requests, /s', of: ({ callRates }, id) => sum(callRates?.[id] ?? []) }];
  const arrivals: Series = { name: 'requests, /s', of: ({ perSecond }, id) => perSecond[id] };
  const errors: Series = { name: 'errors, /s', of: ({ failed }, id) => failed?.[id] };
  const cpu: Series = { name: 'mean CPU, %', of: ({ busy }, id) => busy[id], isShare: true };
  const inUse: Series = { name: 'threads in use, %', of: ({ slots }, id) => slots?.[id], isShare: true };
  const backlog: Series = { name: 'backlog', of: ({ queue }, id) => queue[id] };
  if (kind === 'queue') return [arrivals, errors, cpu, { ...inUse, name: 'workers in use, %' }, backlog];
  return [
    arrivals,
    errors,
    cpu,
    { name: 'busiest CPU, %', of: ({ busiest }, id) => busiest?.[id], isShare: true },
    inUse,
    backlog,
    { name: 'running instances', of: ({ instances }, id) => instances[id] },
  ];
}

interface ComponentPlotsProps {
  id: string;
  kind: ComponentKind | undefined;
  result: Measurement;
  moment: number | undefined;
}

/** Each has its value at the chosen moment in its name, so the slider reads the graphs out. */
function ComponentPlots({ id, kind, result: { moments, seconds }, moment }: ComponentPlotsProps) {
  const plots = seriesOf(kind).map(({ name, of, isShare }) => {
    const scale = isShare ? 100 : 1;
    const points = moments.map((each): Point => [each.atMs / 1_000, (of(each, id) ?? 0) * scale]);
    if (points.every(([, value]) => value === 0)) return undefined;
    const [time, value] = points[moment ?? -1] ?? [];
    const cursor: Mark[] = time === undefined ? [] : [{ kind: 'rule', x: time, hue: 'ink' }];
    return (
      <TimePlot
        key={name}
        name={value === undefined ? name : `${name}: ${rounded(value)}`}
        seconds={seconds}
        values={points}
        max={isShare ? 100 : undefined}
        marks={() => [...cursor, ...filled(points, 'own')]}
      />
    );
  });
  return <div>{plots}</div>;
}

/** The settings of a component and of each of its calls, as far as the challenge names them. */
function describeSettings(challenge: Challenge, design: Design, id: string): string[] {
  const part = design.parts[id];
  const rules = rulesOf(challenge, id);
  if (!part || !rules) return [];
  const list = (values: object, { settings, choose }: SettingRules, of: 'component' | 'call'): string => {
    const schemas = settingSchemas(part.kind, of);
    return Object.entries(values)
      .filter(([name, value]) => name in { ...settings, ...choose } && typeof value !== 'object')
      .map(([name, value]) => {
        const label = settingLabel(name, schemas[name]).toLowerCase();
        return `${label} ${describeSetting(name, value, schemas[name])}`;
      })
      .join(', ');
  };
  const lists = [
    [part.kind === 'external' ? 'On a normal day' : 'Settings', list(part, rules, 'component')],
    ...part.calls.map((call) => [
      `Calls to ${titleOf(design, call.to)}`,
      list(call, callRulesOf(challenge, id, call.to), 'call'),
    ]),
  ];
  return [...new Set(lists.filter(([, text]) => text).map((entry) => `${entry.join(': ')}.`))];
}
