import { useMemo } from 'preact/hooks';
import { roundUp, type Axis } from 'lockstep/figures/parts/axis.ts';
import { Plot, type Mark } from 'lockstep/figures/parts/plot.tsx';
import { percent, rounded } from 'lockstep/figures/parts/quantity.ts';
import { Readouts, FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import { knobs, rangeQuerySize, partition, type Partitioning, type State } from './model.ts';
import { partitionLabel, formatPartitions, summarise, formatFactor } from './summary.ts';

const keys = [
  ['uniform', 'random IDs'],
  ['time', 'timestamps'],
  ['names', 'surnames'],
  ['star', 'customers, with a hot key'],
] as const;
const schemes = [
  ['range', 'equal ranges'],
  ['split', 'ranges, split when full'],
  ['hash', 'hash'],
] as const;

/** Range and hash partitioning: the distribution of data and writes, and the cost of a range query. */
export function Partitions(props: Start<typeof knobs>) {
  const widget = useWidget('partitions', knobs, props);
  const { state, bind, set } = widget;
  const result = useMemo(() => partition(state), [state]);
  const hasHotKey = state.keys === 'star';
  return (
    <WidgetFrame of={widget}>
      <Choice label="Keys" options={keys} value={state.keys} onChange={(id) => set({ keys: id })} />
      <Choice
        label="Partition by"
        options={schemes}
        value={state.scheme}
        onChange={(scheme) => set({ scheme })}
      />
      <Knobs>
        <Knob of={bind('n')} label="Partitions" />
        {hasHotKey && (
          <Knob of={bind('hot')} label="Hot key’s share" print={(share) => percent(share / 100)} />
        )}
        {hasHotKey && (
          <Knob
            of={bind('salt')}
            label="Split the hot key into"
            print={(salt) => (salt === 1 ? 'one key' : `${salt} keys`)}
          />
        )}
      </Knobs>
      <LoadPlot state={state} result={result} />
      <Readouts
        values={[
          ['busiest partition', `${formatFactor(result.skew)} × mean`],
          [`${rangeQuerySize} adjacent keys are on`, formatPartitions(result.queryFanOut)],
          ...(hasHotKey ? ([['the hot key is on', formatPartitions(result.hotKeyFanOut)]] as const) : []),
        ]}
      />
      <FigureSummary>{summarise(state, result)}</FigureSummary>
    </WidgetFrame>
  );
}

/** A partition is hot above this multiple of its fair share. */
const hotThreshold = 1.5;

const unit: Readonly<Record<State['keys'], string>> = {
  uniform: 'ID',
  time: 'day',
  names: 'name',
  star: 'customer',
};

function LoadPlot({ state, result }: { state: State; result: Partitioning }) {
  const { n, scheme } = state;
  const { stored, writes } = result;
  const x: Axis = {
    name: scheme === 'hash' ? 'partition' : `first ${unit[state.keys]} of the range`,
    min: -0.1,
    max: n + 0.15, // keeps the last tick away from the edge, where its label would be shifted
    ticks: writes.map((_, index) => index + 0.5),
    print: (at) => partitionLabel(at - 0.5, result, state),
  };
  const top = Math.max(...writes, ...stored);
  const y: Axis = {
    name: 'share of the total',
    min: 0,
    max: Math.min(1, roundUp(top * 1.1)),
    print: percent,
  };
  const isHot = (share: number) => share * n > hotThreshold;
  return (
    <div>
      <Plot
        x={x}
        y={y}
        height={12}
        says={summarise(state, result)}
        marks={[
          {
            kind: 'bars',
            hue: 'soft',
            bars: stored.map((share, index) => [index + 0.12, index + 0.46, share]),
          },
          { kind: 'bars', hue: 'own', bars: writeBars(writes, (share) => !isHot(share)) },
          { kind: 'bars', hue: 'other', bars: writeBars(writes, isHot) },
          { kind: 'rule', y: 1 / n, hue: 'ink', dash: true },
          ...hotPartitionLabel(writes, isHot),
        ]}
      />
      <p class="figure-key">
        Left bar: share of stored data · right bar: share of new writes, orange if over {hotThreshold} times
        the fair share · dashed: fair share, {`${rounded(100 / n, 3)}\u00a0%`}
      </p>
    </div>
  );
}

const writeBars = (shares: readonly number[], include: (share: number) => boolean) =>
  shares.flatMap((share, index) => (include(share) ? [[index + 0.5, index + 0.88, share] as const] : []));

/** Labels the highest bar if its partition is hot. */
function hotPartitionLabel(writes: readonly number[], isHot: (share: number) => boolean): Mark[] {
  const max = Math.max(...writes);
  const index = writes.indexOf(max);
  const isRight = index >= writes.length / 2;
  if (!isHot(max)) return [];
  const at = [index + (isRight ? 0.5 : 0.88), max * 0.95] as const;
  return [{ kind: 'rule', x: -1, hue: 'other', name: percent(max), at, side: isRight ? 'left' : 'right' }];
}
