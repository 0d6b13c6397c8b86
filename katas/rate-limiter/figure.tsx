import { useMemo } from 'preact/hooks';
import type { Source } from '../../src/figures/live/source.ts';
import { useScene } from '../../src/figures/live/use-scene.ts';
import { Waiting } from '../../src/figures/live/waiting.tsx';
import { Controls } from '../../src/figures/parts/button.tsx';
import { Select, Slider } from '../../src/figures/parts/fields.tsx';
import { Readouts, Said } from '../../src/figures/parts/readouts.tsx';
import { openChoices, type Choices, type Start } from './figure/model.ts';
import { Picture } from './figure/picture.tsx';
import { counterOf, firstWrong, fullest, mostIn } from './figure/rule.ts';
import { faultOf, names, sentenceOf } from './figure/say.ts';
import { length, streams } from './figure/streams.ts';
import type { Input, Trace } from './figure/trace.ts';
import './figure/figure.css';

export type { Start };

export const caption =
  'A bar is a request that was let through, a stroke one that was refused. Move the frame: does any second have more than it may?';

const kinds = [
  { id: 'bucket', title: names.bucket },
  { id: 'window', title: names.window },
];
/** The step of the frame slider, in ms. */
const step = 20;

/** A limiter beside a fixed-window counter, with a movable frame for finding the peak second. */
export function Figure({ source, ...start }: Start & { source: Source<Input, Trace> }) {
  const choices = useMemo(() => openChoices(start), []);
  const { kind, stream, limit, burst, input } = choices;
  const scene = useScene(source, input.value);
  return (
    <div class="figure-body">
      <Controls>
        <Select
          label="Limiter"
          options={kinds}
          value={kind.value}
          onChange={(id) => void (kind.value = id as Input['kind'])}
        />
        <Select
          label="Requests"
          options={streams}
          value={stream.value}
          onChange={(id) => void (stream.value = id)}
        />
        <Slider
          label="Limit a second"
          min={1}
          max={10}
          value={limit.value}
          onChange={(next) => void (limit.value = next)}
        />
        {kind.value === 'bucket' && (
          <Slider
            label="Burst"
            min={1}
            max={10}
            value={burst.value}
            onChange={(next) => void (burst.value = next)}
          />
        )}
      </Controls>
      {scene.trace ? <Doors trace={scene.trace} choices={choices} /> : <Waiting scene={scene} />}
    </div>
  );
}

/** What each limiter allowed, as a chart, a sentence and numbers. */
function Doors({ trace, choices }: { trace: Trace; choices: Choices }) {
  const [input, from] = [choices.input.value, choices.from.value];
  const counter = counterOf(input);
  const wrong = firstWrong(input, trace.allowed);
  const rows = [
    { name: 'Counter, back to 0 each full second', allowed: counter },
    { name: names[input.kind], allowed: trace.allowed, wrong },
  ];
  return (
    <>
      <Picture times={input.times} rows={rows} from={from} most={mostIn(input)} />
      <Controls>
        <Slider
          label="Frame from"
          min={0}
          max={(length - 1_000) / step}
          value={from / step}
          text={`${(from / 1_000).toFixed(2)} s`}
          onChange={(next) => void (choices.from.value = next * step)}
        />
      </Controls>
      <Said>
        {sentenceOf(input, from, counter, trace.allowed)}
        {wrong !== undefined && <strong> {faultOf(input, wrong, trace.allowed[wrong] === true)}</strong>}
        {trace.broken !== undefined && <strong> Then the limiter threw: {trace.broken}</strong>}
      </Said>
      <Readouts
        values={[
          ['Most in any second, counter', fullest(input.times, counter)],
          [`Most in any second, ${names[input.kind].toLowerCase()}`, fullest(input.times, trace.allowed)],
          ['Most that it may be', mostIn(input)],
        ]}
      />
    </>
  );
}
