import { formatList } from 'lockstep/figures/parts/format-list.ts';
import { counted, percent } from 'lockstep/figures/parts/quantity.ts';
import { Readouts, FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import {
  quorumAvailability,
  knobs,
  readQuorums,
  clampQuorums,
  type ReadQuorum,
  type State,
} from './model.ts';
import './widget.css';

/** All read quorums of R out of N replicas, and which of them miss a write to W replicas. */
export function Quorum(props: Start<typeof knobs>) {
  const widget = useWidget('quorum', knobs, props);
  const state = clampQuorums(widget.state);
  const { n } = state;
  const steps = knobs.n.steps.filter((step) => step <= n);
  const upToN = (name: 'w' | 'r') => ({ ...widget.bind(name), steps, value: state[name] });
  const downtime = state.down / 100;
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={widget.bind('n')} label="Replicas (N)" />
        <Knob of={upToN('w')} label="Write quorum (W)" />
        <Knob of={upToN('r')} label="Read quorum (R)" />
        <Knob of={widget.bind('down')} label="Downtime per replica" print={(share) => percent(share / 100)} />
      </Knobs>
      <QuorumList state={state} />
      <Readouts
        values={[
          ['overlap, R + W − N', state.r + state.w - n],
          ['write availability', percent(quorumAvailability(n, state.w, downtime))],
          ['read availability', percent(quorumAvailability(n, state.r, downtime))],
        ]}
      />
      <FigureSummary>{summarise(state)}</FigureSummary>
    </WidgetFrame>
  );
}

/** A filled disc is a replica with the write, and a frame marks the replicas that respond. */
function QuorumList({ state }: { state: State }) {
  const all = readQuorums(state);
  return (
    <div>
      <ul class="quorum-ways">
        {all.map((read) => (
          <QuorumItem key={read.responders.join()} read={read} state={state} />
        ))}
      </ul>
      <p class="figure-key">
        Disc: has the write · ring: does not have it · framed: responds to this read. Shown:{' '}
        {all.length === 1 ? 'the only read quorum' : `all ${all.length} read quorums`} for R = {state.r} and N
        = {state.n}.
      </p>
    </div>
  );
}

function QuorumItem({ read: { responders, overlap }, state }: { read: ReadQuorum; state: State }) {
  const replicas = Array.from({ length: state.n }, (_, replica) => replica);
  const description = `Responses from ${formatList(responders.map((replica) => replica + 1))}: ${overlap === 0 ? 'the write is missed' : `${overlap} with the write`}`;
  return (
    <li class={overlap === 0 ? 'is-missed' : undefined}>
      <span class="visually-hidden">{description}</span>
      <span class="quorum-replicas" aria-hidden="true">
        {replicas.map((replica) => (
          <i
            key={replica}
            class={`${replica < state.w ? 'has-write' : ''} ${responders.includes(replica) ? 'answers' : ''}`}
          />
        ))}
      </span>
      <span aria-hidden="true">{overlap === 0 ? '✕ missed' : 'seen'}</span>
    </li>
  );
}

function summarise(state: State): string {
  const { n, w, r } = state;
  const all = readQuorums(state);
  const missed = all.filter(({ overlap }) => overlap === 0).length;
  if (missed > 0) {
    return `${missed} of ${all.length} read quorums ${missed === 1 ? 'misses' : 'miss'} the write, because R + W = ${r + w} is not greater than N = ${n}. If each quorum is equally likely, ${percent(missed / all.length)} of reads are stale.`;
  }
  const overlap = r + w - n;
  return `Every read reaches at least ${counted(overlap, 'replica')} with the write, because R + W = ${r + w} is greater than N = ${n}; version numbers identify the newest value. Writes fail when ${counted(n - w + 1, 'replica')} ${n - w === 0 ? 'is' : 'are'} down, and reads fail when ${n - r + 1} ${n - r === 0 ? 'is' : 'are'}.`;
}
