import type { Axis } from 'lockstep/figures/parts/axis.ts';
import { Lanes, type Arrow, type Lane, type Moment, type Span } from 'lockstep/figures/parts/lanes.tsx';
import { duration } from 'lockstep/figures/parts/quantity.ts';
import { FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import {
  readCount,
  replicatedAt,
  knobs,
  simulateReads,
  type Replica,
  type Read,
  type State,
} from './model.ts';

const formatMs = (value: number) => duration(value / 1000, 2);
const policies = [
  ['any', 'any follower'],
  ['sticky', 'always the same follower'],
  ['token', 'any follower, once it has the write'],
  ['leader', 'the leader'],
] as const;

/**
 * One user's write and reads with lagging followers: the anomalies, and the read policies that prevent them.
 */
export function ReplicationLag(props: Start<typeof knobs>) {
  const widget = useWidget('replication-lag', knobs, props);
  const { state, bind, set } = widget;
  const reads = simulateReads(state);
  return (
    <WidgetFrame of={widget}>
      <Choice
        label="Reads go to"
        options={policies}
        value={state.policy}
        onChange={(policy) => set({ policy })}
      />
      <Knobs>
        <Knob of={bind('lagAMs')} label="Follower A lags by" print={formatMs} />
        <Knob of={bind('lagBMs')} label="Follower B lags by" print={formatMs} />
        <Knob of={bind('everyMs')} label="Time between reads" print={formatMs} />
      </Knobs>
      <Diagram state={state} reads={reads} />
      <FigureSummary>{summarise(state, reads)}</FigureSummary>
    </WidgetFrame>
  );
}

const nodes: readonly Replica[] = ['leader', 'A', 'B'];
const laneIndex = (node: Replica): number => 1 + nodes.indexOf(node);

function Diagram({ state, reads }: { state: State; reads: readonly Read[] }) {
  const end = Math.max(
    (readCount + 1) * state.everyMs,
    ...reads.map(({ completedAt }) => completedAt + state.everyMs),
  );
  const begin = -0.08 * end;
  const timeAxis: Axis = {
    name: 'time since the write',
    min: begin,
    max: end,
    print: formatMs,
    ticks: ticks(end),
  };
  const lanes: Lane[] = [
    {
      name: 'user',
      spans: reads.flatMap(waitSpans),
      moments: [
        { at: 0, hue: 'ink', name: 'writes' },
        ...reads.map((read, index) => readMarker(read, index, isCrowded(read, reads[index + 1], state))),
      ],
    },
    ...nodes.map((node) => ({
      name: node === 'leader' ? node : `follower ${node}`,
      spans: replicaSpans(node, state, begin, end),
      moments: reads
        .filter((read) => read.node === node)
        .map(({ completedAt }) => ({ at: completedAt, hue: 'ink' as const, look: 'ring' as const })),
    })),
  ];
  const replicationArrows = (['A', 'B'] as const).map((node): Arrow => ({
    from: [1, 0],
    to: [laneIndex(node), replicatedAt(node, state)],
    hue: 'own',
    dash: true,
  }));
  const readArrows = reads.map(({ completedAt, node, seesWrite }): Arrow => ({
    from: [0, completedAt],
    to: [laneIndex(node), completedAt],
    hue: seesWrite ? 'own' : 'other',
  }));
  return (
    <div>
      <Lanes
        time={timeAxis}
        lanes={lanes}
        arrows={[{ from: [0, 0], to: [1, 0], hue: 'ink' }, ...replicationArrows, ...readArrows]}
        says={describeReads(reads)}
        height={2.6}
      />
      <p class="figure-key">
        Bar: has the write · dashed arrow: replication · ring: serves a read · dashes on the user’s line:
        waiting for a response
      </p>
    </div>
  );
}

const ticks = (end: number): number[] => {
  const step = end > 6000 ? 2000 : end > 3000 ? 1000 : end > 1500 ? 500 : 200;
  return Array.from({ length: Math.floor(end / step) + 1 }, (_, index) => index * step);
};

/** Whether the next response is so close that their labels would overlap. */
const isCrowded = ({ completedAt }: Read, next: Read | undefined, { everyMs }: State): boolean =>
  next !== undefined && next.completedAt - completedAt < everyMs * 0.6;

/** Labels alternate between below and above, so that they do not overlap on a phone. */
const readMarker = ({ completedAt, seesWrite }: Read, index: number, isCrowded: boolean): Moment => ({
  at: completedAt,
  hue: seesWrite ? 'own' : 'other',
  look: seesWrite ? 'disc' : 'ring',
  name: isCrowded ? undefined : seesWrite ? 'found' : 'missing',
  side: index % 2 === 0 ? 'below' : 'above',
});

const waitSpans = ({ sentAt, completedAt }: Read): Span[] =>
  completedAt > sentAt ? [{ from: sentAt, to: completedAt, hue: 'other', look: 'dashed' }] : [];

const replicaSpans = (node: Replica, state: State, begin: number, end: number): Span[] => {
  const from = Math.min(end, replicatedAt(node, state));
  return [
    { from: begin, to: from, hue: 'soft', look: 'line' },
    { from, to: end, hue: 'own' },
  ];
};

const describeReads = (reads: readonly Read[]): string =>
  reads
    .map(
      ({ completedAt, node, seesWrite }) =>
        `After ${formatMs(completedAt)} ${node === 'leader' ? 'the leader' : `follower ${node}`} responds: ${seesWrite ? 'found' : 'missing'}.`,
    )
    .join(' ');

function summarise({ policy }: State, reads: readonly Read[]): string {
  const missing = reads.filter(({ anomaly }) => anomaly === 'own write missing').length;
  const regressions = reads.filter(({ anomaly }) => anomaly === 'gone again').length;
  const waited = Math.max(...reads.map(({ sentAt, completedAt }) => completedAt - sentAt));
  const formatTimes = (count: number) => (count === 1 ? 'once' : `${count} times`);
  const anomalies = [
    missing > 0 && `is missing ${formatTimes(missing)}`,
    regressions > 0 && `disappears ${formatTimes(regressions)} after it was seen`,
  ].filter((part) => part !== false);
  const cost =
    policy === 'leader'
      ? ', but the leader has to serve every read'
      : waited > 0
        ? `, but a read waits up to ${formatMs(waited)}`
        : '';
  return `In ${reads.length} reads, the user’s own write ${anomalies.join(', and ') || 'is never missing'}${cost}.`;
}
