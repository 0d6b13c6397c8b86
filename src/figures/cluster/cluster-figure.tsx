import { useMemo } from 'preact/hooks';
import type { Trace } from '../../kit/sim/trace.ts';
import type { Source } from '../live/source.ts';
import { useScene } from '../live/use-scene.ts';
import { Waiting } from '../live/waiting.tsx';
import { WidgetFrame } from '../parts/widget.tsx';
import { modelOf } from '../timeline/model.ts';
import { openChoices } from './choices.ts';
import { isRunOf, type ClusterInput } from './input.ts';
import type { Shared } from './cluster-knobs.ts';
import { Moment } from './moment.tsx';
import type { Faces } from './picture.tsx';
import { readPlayed, type Alarm } from './played.ts';
import { Setup } from './setup.tsx';
import { Situations, type Situation } from './situations.tsx';
import { useShared } from './use-shared.ts';
import '../timeline/timeline.css';
import './cluster.css';

/** The initial state of a cluster figure. `chosen` lists the selected nodes. */
export type ClusterStart = Shared & { readonly chosen?: readonly string[] };

interface ClusterFigureProps {
  /** The figure's ID in links: `#w-raft=nodes=5,seed=7`. */
  id: string;
  source: Source<ClusterInput, unknown>;
  start: ClusterStart;
  faces: Faces;
  /** Preset runs that the reader can choose from. */
  situations?: readonly Situation[];
  /** Returns the invariant violations in a trace, in time order. */
  judge: (trace: Trace) => readonly Alarm[];
}

/**
 * An interactive cluster of any kind of node. The reader's actions become faults in a schedule, and each one
 * reruns the whole simulation. Stepping and scrubbing only change the view.
 */
export function ClusterFigure({ id, source, start, faces, situations = [], judge }: ClusterFigureProps) {
  const choices = useMemo(() => openChoices(start), []);
  const scene = useScene(source, choices.input.value);
  const played = useMemo(() => readPlayed(scene.trace), [scene.trace]);
  const model = useMemo(() => played && modelOf(played.trace), [played]);
  const alarms = useMemo(() => (played ? judge(played.trace) : []), [played]);
  const link = useShared(id, choices, start);
  return (
    <WidgetFrame of={{ id, link, reset: choices.reset }}>
      {situations.length > 0 && <Situations of={situations} choices={choices} />}
      <Setup choices={choices} />
      {model ? (
        <Moment
          model={model}
          choices={choices}
          faces={faces}
          alarms={alarms}
          broken={played?.broken}
          isStale={scene.failure !== undefined}
          isAwaited={scene.failure === undefined && !isRunOf(model.trace.schedule, choices.input.value)}
        />
      ) : scene.trace === undefined ? (
        <Waiting scene={scene} />
      ) : (
        <p class="figure-said">The code did not produce the trace of a cluster.</p>
      )}
    </WidgetFrame>
  );
}
