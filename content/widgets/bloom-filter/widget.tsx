import { useMemo } from 'preact/hooks';
import { Controls } from '../../../src/figures/parts/button.tsx';
import { Entry } from '../../../src/figures/parts/fields.tsx';
import { listed } from '../../../src/figures/parts/listed.ts';
import { percent } from '../../../src/figures/parts/quantity.ts';
import { Readouts, Said } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import { bestHashes, errorOf, filterOf, placesOf, type Filter } from './filter.ts';
import { keysIn, knobs, measuredError, type State } from './model.ts';
import './widget.css';

/** A small Bloom filter, bit by bit. A lookup returns “definitely not” or “maybe”. */
export function BloomFilter(start: Start<typeof knobs>) {
  const widget = useWidget('bloom-filter', knobs, start);
  const { state, bind, set } = widget;
  const { bits, hashes, keys, ask } = state;
  const filter = useMemo(() => filterOf(keysIn(state), bits, hashes), [bits, hashes, keys]);
  const measured = useMemo(() => measuredError(state), [bits, hashes, keys]);
  const offered = [...new Set(['apple', 'banana', 'pomelo', start.ask ?? 'pomelo', ask])].map(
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
        Added: <span>{keysIn(state).join(' ') || 'nothing'}</span>
      </p>
      <Choice label="Look up" options={offered} value={ask} onChange={(word) => set({ ask: word })} />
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
      <Bits filter={filter} places={placesOf(ask, hashes, bits)} />
      <Said>{sentence(state, filter)}</Said>
      <Readouts
        values={[
          ['bits set', percent(filter.bits.filter(Boolean).length / bits)],
          ['false positives, calculated', percent(errorOf(keys, bits, hashes))],
          ['measured with 2,000 words', percent(measured)],
          ['best number of hashes', keys === 0 ? '–' : bestHashes(bits / keys)],
        ]}
      />
    </WidgetFrame>
  );
}

/** The bit array. Set bits are filled, and the bits that the lookup checks are framed. */
function Bits({ filter: { bits }, places }: { filter: Filter; places: readonly number[] }) {
  const asked = new Set(places);
  const says = `Bits ${[...asked].join(', ')} are checked; of these, set to 1: ${[...asked].filter((place) => bits[place]).join(', ') || 'none'}`;
  return (
    <div>
      <div class="bloom-bits" role="img" aria-label={says}>
        {bits.map((isSet, place) => (
          <i key={place} class={`${isSet ? 'is-set' : ''} ${asked.has(place) ? 'is-asked' : ''}`}>
            {asked.has(place) ? place : ''}
          </i>
        ))}
      </div>
      <p class="figure-key">Filled: 1 · empty: 0 · framed and numbered: checked for this word</p>
    </div>
  );
}

function sentence(state: State, filter: Filter): string {
  const { ask, hashes, bits } = state;
  const places = [...new Set(placesOf(ask, hashes, bits))];
  const zeros = places.filter((place) => !filter.bits[place]);
  const isIn = keysIn(state).includes(ask);
  if (zeros.length > 0) {
    return `Is “${ask}” in the set? No, for certain: ${zeros.length === 1 ? 'bit' : 'bits'} ${listed(zeros)} ${zeros.length === 1 ? 'is' : 'are'} 0, and adding the word would have set ${zeros.length === 1 ? 'it' : 'them'} to 1.`;
  }
  const maybe = `Is “${ask}” in the set? Maybe: ${places.length === 1 ? 'its bit is' : places.length === 2 ? 'both of its bits are' : `all ${places.length} of its bits are`} 1.`;
  return isIn
    ? `${maybe} And it is: the word was added.`
    : `${maybe} But it is not: other words have set these bits.`;
}
