import { useEffect, useMemo } from 'preact/hooks';
import { Picture } from 'lockstep/figures/cluster/picture.tsx';
import { Button, Controls } from 'lockstep/figures/parts/button.tsx';
import { useFrames, wantsLessMotion } from 'lockstep/figures/parts/player.ts';
import { FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useInSight } from 'lockstep/figures/parts/use-in-sight.ts';
import { openDemo, summarise } from './model.ts';
import 'lockstep/figures/timeline/timeline.css';
import 'lockstep/figures/cluster/cluster.css';
import './frontispiece.css';

/** Playback is this many times slower than real time, so that an election takes about two seconds. */
const slowdown = 10;

const faces = { types: ['request-vote', 'vote', 'append', 'append-reply'] };

/** A live Raft cluster whose leader the reader can kill. With reduced motion, it moves only on request. */
export function RaftDemo() {
  const demo = useMemo(openDemo, []);
  const view = demo.view.value;
  const { playing, play, pause } = useFrames((ms) => {
    demo.advance(ms / slowdown);
    return true;
  });
  const host = useInSight<HTMLElement>(pause);
  useEffect(() => {
    if (!wantsLessMotion()) play();
  }, []);

  const act = () => {
    if (view.hasMajority) demo.killLeader();
    else demo.restartNodes();
    if (wantsLessMotion() && !playing.value) demo.skipElection();
    else play();
  };
  const isElecting = view.hasMajority && !view.leader;
  const states = view.nodes.map(({ id, is }) => `${id} is ${id === view.leader?.id ? 'the leader' : is}`);

  return (
    <figure class="frontispiece" ref={host}>
      <div role="img" aria-label={`A Raft cluster: ${states.join(', ')}.`}>
        <div inert>
          <Picture
            model={view.model}
            place={view.place}
            time={demo.time}
            nodes={view.nodes}
            faults={[]}
            faces={faces}
            chosen={[]}
            alarmed={[]}
            onChoose={() => undefined}
          />
        </div>
      </div>
      <Controls>
        {/* `disabled` would take the keyboard focus away during each election. */}
        <button type="button" class="button frontispiece-action" aria-disabled={isElecting} onClick={act}>
          {view.hasMajority ? 'Kill the leader' : 'Restart the nodes'}
        </button>
        <Button onPress={playing.value ? pause : play}>{playing.value ? 'Pause' : 'Play'}</Button>
      </Controls>
      <figcaption>
        <FigureSummary>{summarise(view)}</FigureSummary>
        <p class="figure-key">
          Simulated {slowdown}× slower than real time. The ring around a node is its timer.{' '}
          <a href="/lessons/consensus/raft-election/">How Raft elects a leader</a>
        </p>
      </figcaption>
    </figure>
  );
}
