import type { Axis } from '../../../src/figures/parts/axis.ts';
import { Lanes, type Arrow, type Lane, type Moment, type Span } from '../../../src/figures/parts/lanes.tsx';
import { Readouts, Said } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import {
  knobs,
  participants,
  run,
  times,
  type Held,
  type Node,
  type Participant,
  type Run,
  type State,
} from './model.ts';

const people = [
  ['nobody', 'nobody'],
  ['coordinator', 'the coordinator'],
  ['payments', 'payments'],
] as const;
const returns = [
  ['no', 'not today'],
  ['yes', 'after 400 ms'],
] as const;
const nodes: readonly Node[] = ['coordinator', 'stock', 'payments'];

/** Two-phase commit across two databases: which participants are left holding locks after a crash. */
export function TwoPhaseCommit(start: Start<typeof knobs>) {
  const widget = useWidget('two-phase-commit', knobs, start);
  const { state, set } = widget;
  const result = run(state);
  return (
    <WidgetFrame of={widget}>
      <Choice label="Who crashes" options={people} value={state.who} onChange={(who) => set({ who })} />
      {state.who !== 'nobody' && (
        <>
          <Knobs>
            <Knob of={widget.bind('atMs')} label="Crashes after" print={(at) => `${at} ms`} />
          </Knobs>
          <Choice label="Is back" options={returns} value={state.back} onChange={(back) => set({ back })} />
        </>
      )}
      <Picture state={state} result={result} />
      <Readouts
        values={[
          ['decision', result.decision ? result.decision.is : 'none'],
          ...participants.map((name) => [`${name} locked`, lockedFor(result.held[name])] as const),
        ]}
      />
      <Said>{sentence(state, result)}</Said>
    </WidgetFrame>
  );
}

const isStuck = ({ from, to }: Held): boolean => from !== undefined && to === undefined;
const lockedFor = (held: Held): string =>
  isStuck(held) ? 'still' : `${(held.to ?? 0) - (held.from ?? 0)} ms`;

const time: Axis = {
  name: 'after the coordinator has asked',
  min: 0,
  max: times.end,
  ticks: [0, 200, 400, 600],
  print: (at) => `${at} ms`,
};

function Picture({ state, result }: { state: State; result: Run }) {
  const arrows = result.messages.map(({ from, to, sent, arrives, lost, says }): Arrow => ({
    from: [nodes.indexOf(from), sent],
    to: [nodes.indexOf(to), arrives],
    hue: lost ? 'other' : says === 'commit' || says === 'abort' ? 'own' : 'ink',
    dash: lost,
  }));
  return (
    <div>
      <Lanes
        time={time}
        lanes={nodes.map((node) => laneOf(node, state, result))}
        arrows={arrows}
        says={sentence(state, result)}
        height={2.8}
      />
      <p class="figure-key">
        Bar: rows are locked · in outline: in doubt, and may not decide alone · dashed arrow: message to a
        machine that is down
      </p>
    </div>
  );
}

function laneOf(node: Node, { who, atMs, back }: State, { held, decision }: Run): Lane {
  const moments: Moment[] = [];
  if (node === who) {
    moments.push({ at: atMs, hue: 'other', look: 'cross', name: 'crashes' });
    if (back === 'yes') moments.push({ at: atMs + times.restart, hue: 'own', look: 'ring', name: 'back' });
  }
  if (node === 'coordinator') {
    if (decision && decision.at !== atMs + times.restart)
      moments.push({ at: decision.at, hue: 'own', name: who === node ? undefined : decision.is });
    return { name: node, moments };
  }
  return { name: node, spans: spansOf(held[node]), moments };
}

/**
 * A participant is locked until it votes, then in doubt until it receives the decision, which may be off the
 * chart.
 */
function spansOf({ from, to = times.end + 100, prepared = to }: Held): Span[] {
  if (from === undefined) return [];
  return [
    { from, to: Math.min(prepared, to), hue: 'third' },
    { from: Math.min(prepared, to), to, hue: 'third', look: 'outline' },
  ];
}

function sentence({ who, back }: State, { held, decision }: Run): string {
  const stuck = participants.filter((name) => isStuck(held[name]));
  const end = decision?.is === 'commit' ? 'commit' : 'abort';
  if (who === 'nobody') return 'Both vote yes, the coordinator writes “commit” to its log, and both commit.';
  if (stuck.length === 2)
    return 'Both have voted yes and heard nothing since. They may neither commit nor abort, and their rows stay locked until the coordinator is back.';
  if (stuck.length === 1 && who === 'coordinator')
    return `The decision was to commit, and stock has heard it. Payments has not, and is left holding its locks.`;
  if (stuck.length === 1)
    return 'Payments had voted yes, so stock could commit. Its own rows stay locked until it is back and has asked what was decided.';
  if (back === 'yes' && wasInDoubt(held))
    return `Whoever was in doubt has learnt the decision, and both ${end}.`;
  if (end === 'abort')
    return 'Payments never voted. After 300 ms without its answer the coordinator gives up, and stock may release its locks.';
  return 'The crash came too late to do harm: everybody had heard the decision.';
}

const wasInDoubt = (held: Readonly<Record<Participant, Held>>): boolean =>
  participants.some((name) => (held[name].to ?? 0) > times.timeout + 80);
