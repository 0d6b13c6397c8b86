import { useMemo } from 'preact/hooks';
import { Controls } from 'lockstep/figures/parts/button.tsx';
import { Entry } from 'lockstep/figures/parts/fields.tsx';
import { formatList } from 'lockstep/figures/parts/format-list.ts';
import { percent } from 'lockstep/figures/parts/quantity.ts';
import { Readouts, FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import { optimalHashCount, falsePositiveRate, buildFilter, bitPositions, type Filter } from './filter.ts';
import { addedKeys, knobs, measureFalsePositiveRate, type State } from './model.ts';
import './widget.css';

/** A small Bloom filter, bit by bit. A lookup returns “definitely not” or “maybe”. */
export function BloomFilter(props: Start<typeof knobs>) {
  const widget = useWidget('bloom-filter', knobs, props);
  const { state, bind, set } = widget;
  const { bits, hashes, keys, ask } = state;
  const filter = useMemo(() => buildFilter(addedKeys(state), bits, hashes), [bits, hashes, keys]);
  const measured = useMemo(() => measureFalsePositiveRate(state), [bits, hashes, keys]);
  const options = [...new Set(['apple', 'banana', 'pomelo', props.ask ?? 'pomelo', ask])].map(
    (word) => [word, word] as const,
  );
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('bits')} label="Bits in the filter" />
        <Knob of={bind('hashes')} label="Hashes per word" />
        <Knob of={bind('keys')} label="Words added" />
      </Knobs>
      <p class="bloom-added">
        Added: <span>{addedKeys(state).join(' ') || 'nothing'}</span>
      </p>
      <Choice label="Look up" options={options} value={ask} onChange={(word) => set({ ask: word })} />
      <Controls>
        <Entry
          label="or another word"
          action="Look up"
          maxLength={12}
          onEnter={(text) => {
            const word = text.toLowerCase();
            if (knobs.ask.holds(word)) set({ ask: word });
          }}
        />
      </Controls>
      <BitArray filter={filter} positions={bitPositions(ask, hashes, bits)} />
      <FigureSummary>{summarise(state, filter)}</FigureSummary>
      <Readouts
        values={[
          ['bits set', percent(filter.bits.filter(Boolean).length / bits)],
          ['expected false positives', percent(falsePositiveRate(keys, bits, hashes))],
          ['measured with 2,000 words', percent(measured)],
          ['optimal number of hashes', keys === 0 ? '–' : optimalHashCount(bits / keys)],
        ]}
      />
    </WidgetFrame>
  );
}

/** The bit array. Set bits are filled, and the bits that the lookup checks are framed. */
function BitArray({ filter: { bits }, positions }: { filter: Filter; positions: readonly number[] }) {
  const checked = new Set(positions);
  const description = `Bits ${[...checked].join(', ')} are checked; of these, set to 1: ${[...checked].filter((position) => bits[position]).join(', ') || 'none'}`;
  return (
    <div>
      <div class="bloom-bits" role="img" aria-label={description}>
        {bits.map((isSet, position) => (
          <i key={position} class={`${isSet ? 'is-set' : ''} ${checked.has(position) ? 'is-asked' : ''}`}>
            {checked.has(position) ? position : ''}
          </i>
        ))}
      </div>
      <p class="figure-key">Filled: 1 · empty: 0 · framed and numbered: checked for this word</p>
    </div>
  );
}

function summarise(state: State, filter: Filter): string {
  const { ask, hashes, bits } = state;
  const positions = [...new Set(bitPositions(ask, hashes, bits))];
  const zeros = positions.filter((position) => !filter.bits[position]);
  const wasAdded = addedKeys(state).includes(ask);
  if (zeros.length > 0) {
    return `Is “${ask}” in the set? Definitely not: ${zeros.length === 1 ? 'bit' : 'bits'} ${formatList(zeros)} ${zeros.length === 1 ? 'is' : 'are'} 0, and adding the word would have set ${zeros.length === 1 ? 'it' : 'them'} to 1.`;
  }
  const maybe = `Is “${ask}” in the set? Maybe: ${positions.length === 1 ? 'its bit is' : positions.length === 2 ? 'both of its bits are' : `all ${positions.length} of its bits are`} 1.`;
  return wasAdded
    ? `${maybe} This is correct, because the word was added.`
    : `${maybe} This is a false positive: the word was never added.`;
}
