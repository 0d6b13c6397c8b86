import { useSignal } from '@preact/signals';
import type { Source } from 'lockstep/figures/live/source.ts';
import { useScene } from 'lockstep/figures/live/use-scene.ts';
import { Waiting } from 'lockstep/figures/live/waiting.tsx';
import { Controls } from 'lockstep/figures/parts/button.tsx';
import { Entry, Select } from 'lockstep/figures/parts/fields.tsx';
import { counted } from 'lockstep/figures/parts/quantity.ts';
import { FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { Shards } from './figure/shards.tsx';
import type { Input, Trace } from './figure/trace.ts';
import './figure/figure.css';

/** Overrides for `defaultInput`. `first` is the precomputed trace of the initial input. */
export type Start = Partial<Input> & { first?: Trace };

const defaultInput: Input = { query: 'gift card', isDivided: false, slow: [] };

const queries = ['gift card', '"gift card"', 'card OR refund', 'refund order', 'order -late'];

export const caption =
  'The hits that your code finds in a shop’s help pages, best first. Type your own query, or split the pages across three shards.';

/** A search box over twelve pages that shows the rank of each hit. */
export function Figure({ source, first, ...start }: Start & { source: Source<Input, Trace> }) {
  const inputSignal = useSignal<Input>({ ...defaultInput, ...start });
  const input = inputSignal.value;
  const scene = useScene(source, input, first);
  const change = (part: Partial<Input>) => {
    inputSignal.value = { ...input, ...part };
  };
  const options = [...new Set([...queries, input.query])].map((query) => ({ id: query, title: query }));
  return (
    <div class="figure-body search-figure">
      <Controls>
        <Select label="Query" options={options} value={input.query} onChange={(query) => change({ query })} />
        <Entry label="or" action="Search" maxLength={18} onEnter={(query) => change({ query })} />
        <Select
          label="Pages on"
          options={[
            { id: 'one', title: 'one index' },
            { id: 'three', title: 'three shards' },
          ]}
          value={input.isDivided ? 'three' : 'one'}
          onChange={(id) => change({ isDivided: id === 'three', slow: [] })}
        />
      </Controls>
      {scene.trace ? (
        <>
          <Shards trace={scene.trace} input={input} onSlow={(slow) => change({ slow })} />
          <ResultSummary trace={scene.trace} query={input.query} />
        </>
      ) : (
        <Waiting scene={scene} />
      )}
    </div>
  );
}

function ResultSummary({ trace: { hits, isPartial, flaw, broken }, query }: { trace: Trace; query: string }) {
  const best = hits[0] ? `, page ${hits[0].id} first` : '';
  return (
    <FigureSummary>
      {broken === undefined && `${query} finds ${counted(hits.length, 'page')}${best}.`}
      {isPartial && ' The result is partial: a shard timed out.'}
      {flaw !== undefined && <strong class="search-alarm"> ✕ {flaw}</strong>}
      {broken !== undefined && <strong class="search-alarm">✕ The code threw {broken}</strong>}
    </FigureSummary>
  );
}
