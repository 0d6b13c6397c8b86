import type { Axis } from 'lockstep/figures/parts/axis.ts';
import { Lanes, type Arrow, type Lane, type Moment, type Span } from 'lockstep/figures/parts/lanes.tsx';
import { Readouts, FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import {
  knobs,
  participants,
  simulate,
  timing,
  type ParticipantState,
  type NodeName,
  type Participant,
  type Simulation,
  type State,
} from './model.ts';

const crashOptions = [
  ['nobody', 'none'],
  ['coordinator', 'the coordinator'],
  ['payments', 'payments'],
] as const;
const restartOptions = [
  ['no', 'never'],
  ['yes', 'after 400 ms'],
] as const;
const nodes: readonly NodeName[] = ['coordinator', 'stock', 'payments'];

/** Two-phase commit across two databases: which participants are left holding locks after a crash. */
export function TwoPhaseCommit(props: Start<typeof knobs>) {
  const widget = useWidget('two-phase-commit', knobs, props);
  const { state, set } = widget;
  const result = simulate(state);
  return (
    <WidgetFrame of={widget}>
      <Choice
        label="Node that crashes"
        options={crashOptions}
        value={state.who}
        onChange={(who) => set({ who })}
      />
      {state.who !== 'nobody' && (
        <>
          <Knobs>
            <Knob of={widget.bind('atMs')} label="Crashes after" print={(at) => `${at} ms`} />
          </Knobs>
          <Choice
            label="Restarts"
            options={restartOptions}
            value={state.back}
            onChange={(back) => set({ back })}
          />
        </>
      )}
      <Diagram state={state} result={result} />
      <Readouts
        values={[
          ['decision', result.decision ? result.decision.outcome : 'none'],
          ...participants.map(
            (name) => [`${name} locked`, formatLockTime(result.participantStates[name])] as const,
          ),
        ]}
      />
      <FigureSummary>{summarise(state, result)}</FigureSummary>
    </WidgetFrame>
  );
}

const isBlocked = ({ lockedAt, unlockedAt }: ParticipantState): boolean =>
  lockedAt !== undefined && unlockedAt === undefined;
const formatLockTime = (participant: ParticipantState): string =>
  isBlocked(participant)
    ? 'indefinitely'
    : `${(participant.unlockedAt ?? 0) - (participant.lockedAt ?? 0)} ms`;

const timeAxis: Axis = {
  name: 'time since the prepare request',
  min: 0,
  max: timing.end,
  ticks: [0, 200, 400, 600],
  print: (at) => `${at} ms`,
};

function Diagram({ state, result }: { state: State; result: Simulation }) {
  const arrows = result.messages.map(({ from, to, sentAt, arrivesAt, lost, type }): Arrow => ({
    from: [nodes.indexOf(from), sentAt],
    to: [nodes.indexOf(to), arrivesAt],
    hue: lost ? 'other' : type === 'commit' || type === 'abort' ? 'own' : 'ink',
    dash: lost,
  }));
  return (
    <div>
      <Lanes
        time={timeAxis}
        lanes={nodes.map((node) => buildLane(node, state, result))}
        arrows={arrows}
        says={summarise(state, result)}
        height={2.8}
      />
      <p class="figure-key">
        Bar: rows are locked · outline: in doubt, waiting for the decision · dashed arrow: message to a node
        that is down
      </p>
    </div>
  );
}

function buildLane(
  node: NodeName,
  { who, atMs, back }: State,
  { participantStates, decision }: Simulation,
): Lane {
  const moments: Moment[] = [];
  if (node === who) {
    moments.push({ at: atMs, hue: 'other', look: 'cross', name: 'crashes' });
    if (back === 'yes')
      moments.push({ at: atMs + timing.restart, hue: 'own', look: 'ring', name: 'restarts' });
  }
  if (node === 'coordinator') {
    if (decision && decision.at !== atMs + timing.restart)
      moments.push({ at: decision.at, hue: 'own', name: who === node ? undefined : decision.outcome });
    return { name: node, moments };
  }
  return { name: node, spans: lockSpans(participantStates[node]), moments };
}

/**
 * A participant is locked until it votes, then in doubt until it receives the decision, which may be off the
 * chart.
 */
function lockSpans({
  lockedAt,
  unlockedAt = timing.end + 100,
  preparedAt = unlockedAt,
}: ParticipantState): Span[] {
  if (lockedAt === undefined) return [];
  return [
    { from: lockedAt, to: Math.min(preparedAt, unlockedAt), hue: 'third' },
    { from: Math.min(preparedAt, unlockedAt), to: unlockedAt, hue: 'third', look: 'outline' },
  ];
}

function summarise({ who, back }: State, { participantStates, decision }: Simulation): string {
  const blocked = participants.filter((name) => isBlocked(participantStates[name]));
  const end = decision?.outcome === 'commit' ? 'commit' : 'abort';
  if (who === 'nobody')
    return 'Both participants vote yes, the coordinator writes “commit” to its log, and both commit.';
  if (blocked.length === 2)
    return 'Both participants have voted yes but have received no decision. They can neither commit nor abort, and their rows stay locked until the coordinator restarts.';
  if (blocked.length === 1 && who === 'coordinator')
    return `The coordinator decided to commit, but only stock received the decision. Payments is blocked and keeps its locks.`;
  if (blocked.length === 1)
    return 'Payments had voted yes, so stock could commit. The rows in payments stay locked until it restarts and asks for the decision.';
  if (back === 'yes' && wasInDoubt(participantStates))
    return `After the restart, the decision is known to both participants, and both ${end}.`;
  if (end === 'abort')
    return 'Payments never voted. The coordinator times out after 300 ms and aborts, so stock can release its locks.';
  return 'The crash came too late to do any harm: both participants receive the decision.';
}

const wasInDoubt = (participantStates: Readonly<Record<Participant, ParticipantState>>): boolean =>
  participants.some((name) => (participantStates[name].unlockedAt ?? 0) > timing.timeout + 80);
