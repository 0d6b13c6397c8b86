import { listed } from '../../../src/figures/parts/listed.ts';
import { counted, percent } from '../../../src/figures/parts/quantity.ts';
import { Readouts, Said } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import { available, knobs, reads, within, type Read, type State } from './model.ts';
import './widget.css';

/** All read quorums of R out of N replicas, and which of them miss a write to W replicas. */
export function Quorum(start: Start<typeof knobs>) {
  const widget = useWidget('quorum', knobs, start);
  const state = within(widget.state);
  const { n } = state;
  const steps = knobs.n.steps.filter((step) => step <= n);
  const upToN = (name: 'w' | 'r') => ({ ...widget.bind(name), steps, value: state[name] });
  const away = state.down / 100;
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={widget.bind('n')} label="Replicas (N)" />
        <Knob of={upToN('w')} label="A write waits for (W)" />
        <Knob of={upToN('r')} label="A read waits for (R)" />
        <Knob of={widget.bind('down')} label="Each is down" print={(share) => percent(share / 100)} />
      </Knobs>
      <Ways state={state} />
      <Readouts
        values={[
          ['overlap, R + W − N', state.r + state.w - n],
          ['writes succeed', percent(available(n, state.w, away))],
          ['reads succeed', percent(available(n, state.r, away))],
        ]}
      />
      <Said>{sentence(state)}</Said>
    </WidgetFrame>
  );
}

/** A filled disc is a replica with the write, and a frame marks the replicas that respond. */
function Ways({ state }: { state: State }) {
  const all = reads(state);
  return (
    <div>
      <ul class="quorum-ways">
        {all.map((read) => (
          <Way key={read.answers.join()} read={read} state={state} />
        ))}
      </ul>
      <p class="figure-key">
        Disc: has the write · ring: does not have it · framed: answers this read. Shown:{' '}
        {all.length === 1 ? 'the only way' : `all ${all.length} ways`} in which {state.r} of {state.n} can
        answer.
      </p>
    </div>
  );
}

function Way({ read: { answers, seen }, state }: { read: Read; state: State }) {
  const replicas = Array.from({ length: state.n }, (_, replica) => replica);
  const told = `Answers from ${listed(answers.map((replica) => replica + 1))}: ${seen === 0 ? 'the write is missed' : `${seen} with the write`}`;
  return (
    <li class={seen === 0 ? 'is-missed' : undefined}>
      <span class="visually-hidden">{told}</span>
      <span class="quorum-replicas" aria-hidden="true">
        {replicas.map((replica) => (
          <i
            key={replica}
            class={`${replica < state.w ? 'has-write' : ''} ${answers.includes(replica) ? 'answers' : ''}`}
          />
        ))}
      </span>
      <span aria-hidden="true">{seen === 0 ? '✕ missed' : 'seen'}</span>
    </li>
  );
}

function sentence(state: State): string {
  const { n, w, r } = state;
  const all = reads(state);
  const missed = all.filter(({ seen }) => seen === 0).length;
  if (missed > 0) {
    return `${missed} of ${all.length} ways to read ${missed === 1 ? 'misses' : 'miss'} the write, because R + W = ${r + w} is not more than N = ${n}. If each way is equally likely, ${percent(missed / all.length)} of reads return the old value.`;
  }
  const overlap = r + w - n;
  return `Every read reaches at least ${counted(overlap, 'replica')} with the write, because R + W = ${r + w} is more than N = ${n}; version numbers tell which answer is newest. Writes fail when ${counted(n - w + 1, 'replica')} ${n - w === 0 ? 'is' : 'are'} down, reads when ${n - r + 1} ${n - r === 0 ? 'is' : 'are'}.`;
}
