import { useState } from 'preact/hooks';
import type { Source } from 'lockstep/figures/live/source.ts';
import { useScene } from 'lockstep/figures/live/use-scene.ts';
import { Waiting } from 'lockstep/figures/live/waiting.tsx';
import { BarTable } from 'lockstep/figures/parts/bar-table.tsx';
import { Controls } from 'lockstep/figures/parts/button.tsx';
import { Slider } from 'lockstep/figures/parts/fields.tsx';
import { FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { compare, MINUTES } from './figure/model.ts';
import { K, recentPosts, WINDOW_MINUTES, type Input, type Trace } from './figure/trace.ts';

export const caption = `Posts in the last ${WINDOW_MINUTES} minutes; nobody posts after minute 6. Move through time: does “goal” fade? Then narrow the sketch: when does a typo reach the top ${K}?`;

/** The count of a full-width bar. */
const MAX_COUNT = 100;

/** Four topics' true counts, beside those of the window and the sketch. */
export function Figure({ source }: { source: Source<Input, Trace> }) {
  const [minute, setMinute] = useState(5);
  const [width, setWidth] = useState(32);
  const scene = useScene(source, { minutes: MINUTES.slice(0, minute), width });
  return (
    <div class="figure-body">
      <Controls>
        <Slider label="Minute" min={1} max={MINUTES.length} value={minute} onChange={setMinute} />
        <Slider label="Counters per row" min={6} max={64} value={width} onChange={setWidth} />
      </Controls>
      {scene.trace ? <Counts trace={scene.trace} /> : <Waiting scene={scene} />}
    </div>
  );
}

const cell = (value: number | undefined, isWrong: boolean): string => `${value ?? '–'}${isWrong ? ' ✗' : ''}`;

function Counts({ trace }: { trace: Trace }) {
  const { input, counts, estimates, top } = trace;
  const { rows, mistakes } = compare(trace);
  const errors = new Set([counts.error, estimates.error, top.error].filter(Boolean));
  return (
    <>
      <BarTable
        caption="Each topic’s true count, and the results of your code"
        heads={['Topic', 'True', 'Window', 'Sketch']}
        rows={rows.map(({ term, actual, count, estimate, isCountWrong, isTooLow }) => ({
          name: term,
          cells: [String(actual), cell(count, isCountWrong), cell(estimate, isTooLow)],
          bars: [
            { share: actual / MAX_COUNT, hue: 'own' },
            {
              share: Math.max(0, Math.min(MAX_COUNT, estimate ?? 0) - actual) / MAX_COUNT,
              hue: 'other',
              look: 'hatched',
            },
          ],
          strong: isCountWrong || isTooLow,
        }))}
      />
      <p class="figure-key">Solid: the true count · hatched: what collisions add in the sketch</p>
      <FigureSummary>
        The window has {new Set(recentPosts(input)).size} different terms, mostly typos.{' '}
        {top.value && `Your top ${K}: ${top.value.join(', ') || 'nothing'}. `}
        <strong>{mistakes[0]}</strong> {[...errors].map((error) => `${error}.`).join(' ')}
      </FigureSummary>
    </>
  );
}
