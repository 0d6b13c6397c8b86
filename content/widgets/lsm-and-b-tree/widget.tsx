import { useMemo } from 'preact/hooks';
import { Button, Controls } from 'lockstep/figures/parts/button.tsx';
import { Entry } from 'lockstep/figures/parts/fields.tsx';
import { usePlayer } from 'lockstep/figures/parts/player.ts';
import { FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useInSight } from 'lockstep/figures/parts/use-in-sight.ts';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import {
  amplifications,
  knobs,
  maxOperations,
  simulate,
  selectWorkload,
  formatOperations,
  parseOperations,
} from './model.ts';
import type { Amplification, Snapshot, State, Operation } from './model.ts';
import { LsmPanel, TreePanel } from './panels.tsx';
import { summarise } from './summary.ts';
import './widget.css';

const choices = [
  ['scattered', 'random'],
  ['rising', 'ascending'],
  ['few', 'eight distinct keys'],
  ['own', 'custom'],
] as const;

/** The interval between operations during playback; long enough to follow the animation. */
const playbackIntervalMs = 1200;

/**
 * The same workload on a B-tree and an LSM tree: the I/O of each operation, and the resulting amplification.
 */
export function LsmAndBTree(props: Start<typeof knobs>) {
  const widget = useWidget('lsm-and-b-tree', knobs, props);
  const { state, bind, set } = widget;
  const { keys, together, own } = state;
  const workload = selectWorkload(state);
  const at = Math.min(state.at, workload.length);
  const snapshot = useMemo(() => simulate(workload.slice(0, at), together), [keys, own, at, together]);
  const player = usePlayer(() => {
    set({ at: at + 1 });
    return at + 1 < workload.length;
  }, playbackIntervalMs);
  const host = useInSight<HTMLDivElement>(player.pause);
  const playing = player.playing.value;
  const moveTo = (index: number) => {
    player.pause();
    set({ at: index });
  };
  const add = (operation: Operation) => {
    player.pause();
    set(appendOperation(workload, at, operation));
  };
  return (
    <WidgetFrame of={widget}>
      <Choice
        label="Keys"
        options={choices.filter(([id]) => id !== 'own' || own !== '' || keys === 'own')}
        value={keys}
        onChange={(chosen) => set({ keys: chosen })}
      />
      <WorkloadStrip operations={workload} at={at} />
      <Knobs>
        <Knob
          of={{ value: at, steps: knobs.at.steps.slice(0, workload.length + 1), onChange: moveTo }}
          label="Operations completed"
        />
        <Knob of={bind('together')} label="New files per merge" />
      </Knobs>
      <Controls>
        <Button disabled={at === 0} onPress={() => moveTo(at - 1)}>
          Back
        </Button>
        <Button main disabled={at === workload.length} onPress={() => moveTo(at + 1)}>
          Step
        </Button>
        <Button disabled={!playing && at === workload.length} onPress={playing ? player.pause : player.play}>
          {playing ? 'Pause' : 'Play'}
        </Button>
      </Controls>
      <div class="engines" ref={host}>
        <TreePanel snapshot={snapshot} playing={playing} />
        <LsmPanel snapshot={snapshot} playing={playing} />
      </div>
      <p class="figure-key">
        Outlined: read · filled: written · dashed: stale or deleted · struck through: replaced by a newer
        entry. Not shown: the upper levels of the B-tree, which are in memory, and the logs.
      </p>
      <AmplificationTable snapshot={snapshot} />
      <FigureSummary quiet={playing}>{summarise(snapshot)}</FigureSummary>
      <Controls>
        <Entry
          label="Write a key, 0 to 99"
          action="Write"
          maxLength={2}
          onEnter={onKeyEntered('write', add)}
        />
        <Entry label="or read one" action="Read" maxLength={2} onEnter={onKeyEntered('read', add)} />
      </Controls>
    </WidgetFrame>
  );
}

const onKeyEntered = (kind: Operation['kind'], add: (operation: Operation) => void) => (text: string) => {
  if (/^\d\d?$/.test(text)) add({ kind, key: Number(text) });
};

/** Appends the reader’s operation to those done so far, and switches to this custom workload. */
function appendOperation(workload: readonly Operation[], at: number, operation: Operation): Partial<State> {
  const own = formatOperations([...workload.slice(0, at), operation]);
  return parseOperations(own).length > maxOperations ? {} : { keys: 'own', own, at: at + 1 };
}

/** All operations in a row, with the latest one highlighted. */
function WorkloadStrip({ operations, at }: { operations: readonly Operation[]; at: number }) {
  const name = ({ kind, key }: Operation) => `${kind} ${key}`;
  const last = operations[at - 1];
  return (
    <p
      class="engine-stream"
      role="img"
      aria-label={`${at} of ${operations.length} operations completed${last ? `; most recent: ${name(last)}` : ''}`}
    >
      {operations.map((operation, index) => (
        <i
          key={index}
          class={`is-${operation.kind} ${index === at - 1 ? 'is-now' : index >= at ? 'is-later' : ''}`}
        >
          {operation.key}
          {operation.kind === 'read' && '?'}
        </i>
      ))}
    </p>
  );
}

const measures: readonly (readonly [keyof Amplification, string])[] = [
  ['written', 'rows written to disk per write'],
  ['searched', 'pages or files searched per read'],
  ['space', 'disk space, in rows per key'],
];

function AmplificationTable({ snapshot }: { snapshot: Snapshot }) {
  const { tree, lsm } = amplifications(snapshot);
  const format = (value: number | undefined) => value?.toFixed(1) ?? '–';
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
            <td>{format(tree[measure])}</td>
            <td>{format(lsm[measure])}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
