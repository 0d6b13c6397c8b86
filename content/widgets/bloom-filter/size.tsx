import type { Axis } from 'lockstep/figures/parts/axis.ts';
import { Plot, type Point } from 'lockstep/figures/parts/plot.tsx';
import { bytes, percent, rounded } from 'lockstep/figures/parts/quantity.ts';
import { Readouts, FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import { optimalHashCount, bitsPerKey, falsePositiveRate } from './filter.ts';
import { sizeKnobs } from './model.ts';

const formatPercent = (value: number) => percent(value / 100);

/** Sizing a Bloom filter: bits per key against the acceptable false positive rate. */
export function BloomSize(props: Start<typeof sizeKnobs>) {
  const widget = useWidget('bloom-size', sizeKnobs, props);
  const { keys, error, keyBytes } = widget.state;
  const perKey = bitsPerKey(error / 100);
  const hashes = optimalHashCount(perKey);
  const size = (keys * perKey) / 8;
  const rateWhenDoubled = falsePositiveRate(2, perKey, hashes);
  const summary = `${rounded(keys)} keys take ${bytes(size)} in a filter and ${bytes(keys * keyBytes)} if stored in full. The filter needs ${perKey.toFixed(1)} bits per key, regardless of key length. With twice as many keys, its false positive rate rises to ${percent(rateWhenDoubled)}.`;
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={widget.bind('keys')} label="Keys" print={rounded} />
        <Knob of={widget.bind('error')} label="False positive rate" print={formatPercent} />
        <Knob of={widget.bind('keyBytes')} label="Key length" print={(length) => bytes(length)} />
      </Knobs>
      <RatePlot perKey={perKey} error={error / 100} description={summary} />
      <Readouts
        values={[
          ['bits per key', perKey.toFixed(1)],
          ['hashes per key', hashes],
          ['filter size', bytes(size)],
          ['total key size', bytes(keys * keyBytes)],
        ]}
      />
      <FigureSummary>{summary}</FigureSummary>
    </WidgetFrame>
  );
}

const curve = (max: number): Point[] =>
  Array.from({ length: 60 }, (_, index) => {
    const bits = 1 + (index / 59) * (max - 1);
    return [bits, Math.exp(-bits * Math.LN2 ** 2)];
  });

function RatePlot({ perKey, error, description }: { perKey: number; error: number; description: string }) {
  const x: Axis = { name: 'bits per key', min: 0, max: 30 };
  const y: Axis = {
    name: 'false positive rate (log scale)',
    min: 2e-7, // leaves room for the label of the lowest rate above the axis
    max: 1,
    log: true,
    print: percent,
    ticks: [1e-6, 1e-4, 1e-2, 1],
  };
  return (
    <Plot
      x={x}
      y={y}
      height={10}
      says={description}
      marks={[
        { kind: 'line', points: curve(30), hue: 'own' },
        {
          kind: 'dot',
          x: perKey,
          y: error,
          hue: 'own',
          name: `${perKey.toFixed(1)} bits: ${percent(error)}`,
          side: perKey > x.max / 2 ? 'left' : 'right',
        },
      ]}
    />
  );
}
