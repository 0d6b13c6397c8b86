import { useMemo } from 'preact/hooks';
import { Button, Controls } from '../../../src/figures/parts/button.tsx';
import { Entry } from '../../../src/figures/parts/fields.tsx';
import { usePlayer } from '../../../src/figures/parts/player.ts';
import { Said } from '../../../src/figures/parts/readouts.tsx';
import { useInSight } from '../../../src/figures/parts/use-in-sight.ts';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import { amplifications, knobs, mostTurns, play, streamIn, textOf, turnsIn } from './model.ts';
import type { Amplification, Moment, State, Turn } from './model.ts';
import { LsmPanel, TreePanel } from './panels.tsx';
import { sumSays } from './words.ts';
import './widget.css';

const choices = [
  ['scattered', 'in random order'],
  ['rising', 'in rising order'],
  ['few', 'only eight different'],
  ['own', 'your own'],
] as const;

/** The interval between operations during playback; long enough to follow the animation. */
const playMs = 1200;

/**
 * The same workload on a B-tree and an LSM tree: the I/O of each operation, and the resulting amplification.
 */
export function LsmAndBTree(start: Start<typeof knobs>) {
  const widget = useWidget('lsm-and-b-tree', knobs, start);
  const { state, bind, set } = widget;
  const { keys, together, own } = state;
  const stream = streamIn(state);
  const at = Math.min(state.at, stream.length);
  const moment = useMemo(() => play(stream.slice(0, at), together), [keys, own, at, together]);
  const player = usePlayer(() => (set({ at: at + 1 }), at + 1 < stream.length), playMs);
  const host = useInSight<HTMLDivElement>(player.pause);
  const playing = player.playing.value;
  const moveTo = (place: number) => (player.pause(), set({ at: place }));
  const add = (turn: Turn) => (player.pause(), set(withOwn(stream, at, turn)));
  return (
    <WidgetFrame of={widget}>
      <Choice
        label="Keys"
        options={choices.filter(([id]) => id !== 'own' || own !== '' || keys === 'own')}
        value={keys}
        onChange={(chosen) => set({ keys: chosen })}
      />
      <Stream turns={stream} at={at} />
      <Knobs>
        <Knob
          of={{ value: at, steps: knobs.at.steps.slice(0, stream.length + 1), onChange: moveTo }}
          label="Operations done"
        />
        <Knob of={bind('together')} label="New files per merge" />
      </Knobs>
      <Controls>
        <Button disabled={at === 0} onPress={() => moveTo(at - 1)}>
          Back
        </Button>
        <Button main disabled={at === stream.length} onPress={() => moveTo(at + 1)}>
          Step
        </Button>
        <Button disabled={!playing && at === stream.length} onPress={playing ? player.pause : player.play}>
          {playing ? 'Pause' : 'Play'}
        </Button>
      </Controls>
      <div class="engines" ref={host}>
        <TreePanel moment={moment} playing={playing} />
        <LsmPanel moment={moment} playing={playing} />
      </div>
      <p class="figure-key">
        Framed: read · filled: written · dashed: outdated or deleted · struck out: replaced by a newer entry.
        Not shown: the upper levels of the B-tree, which are in memory, and the logs.
      </p>
      <Totals moment={moment} />
      <Said quiet={playing}>{sumSays(moment)}</Said>
      <Controls>
        <Entry label="Write a key, 0 to 99" action="Write" maxLength={2} onEnter={keyFor('write', add)} />
        <Entry label="or read one" action="Read" maxLength={2} onEnter={keyFor('read', add)} />
      </Controls>
    </WidgetFrame>
  );
}

const keyFor = (does: Turn['does'], add: (turn: Turn) => void) => (text: string) => {
  if (/^\d\d?$/.test(text)) add({ does, key: Number(text) });
};

/** Appends the reader’s operation to those done so far, and switches to this custom workload. */
function withOwn(stream: readonly Turn[], at: number, turn: Turn): Partial<State> {
  const own = textOf([...stream.slice(0, at), turn]);
  return turnsIn(own).length > mostTurns ? {} : { keys: 'own', own, at: at + 1 };
}

/** All operations in a row, with the latest one highlighted. */
function Stream({ turns, at }: { turns: readonly Turn[]; at: number }) {
  const name = ({ does, key }: Turn) => `${does} ${key}`;
  const last = turns[at - 1];
  return (
    <p
      class="engine-stream"
      role="img"
      aria-label={`${at} of ${turns.length} operations are done${last ? `, the last: ${name(last)}` : ''}`}
    >
      {turns.map((turn, index) => (
        <i
          key={index}
          class={`is-${turn.does} ${index === at - 1 ? 'is-now' : index >= at ? 'is-later' : ''}`}
        >
          {turn.key}
          {turn.does === 'read' && '?'}
        </i>
      ))}
    </p>
  );
}

const measures: readonly (readonly [keyof Amplification, string])[] = [
  ['written', 'rows written to disk, per write'],
  ['looked', 'pages or files searched, per read'],
  ['room', 'space on disk, in rows per key'],
];

function Totals({ moment }: { moment: Moment }) {
  const { tree, lsm } = amplifications(moment);
  const told = (value: number | undefined) => value?.toFixed(1) ?? '–';
  return (
    <table class="engine-totals">
      <thead>
        <tr>
          <td />
          <th scope="col">B-tree</th>
          <th scope="col">LSM</th>
        </tr>
      </thead>
      <tbody>
        {measures.map(([measure, name]) => (
          <tr key={measure}>
            <th scope="row">{name}</th>
            <td>{told(tree[measure])}</td>
            <td>{told(lsm[measure])}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
