import type { Axis } from '../../../src/figures/parts/axis.ts';
import { Lanes, type Arrow, type Lane, type Moment, type Span } from '../../../src/figures/parts/lanes.tsx';
import { duration } from '../../../src/figures/parts/quantity.ts';
import { Said } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import { countOfReads, hasFrom, knobs, readsOf, type Node, type Read, type State } from './model.ts';

const ms = (value: number) => duration(value / 1000, 2);
const policies = [
  ['any', 'any follower'],
  ['sticky', 'always the same one'],
  ['token', 'any follower, once it has the write'],
  ['leader', 'the leader'],
] as const;

/**
 * One user's write and reads with lagging followers: the anomalies, and the read policies that prevent them.
 */
export function ReplicationLag(start: Start<typeof knobs>) {
  const widget = useWidget('replication-lag', knobs, start);
  const { state, bind, set } = widget;
  const reads = readsOf(state);
  return (
    <WidgetFrame of={widget}>
      <Choice
        label="Reads go to"
        options={policies}
        value={state.policy}
        onChange={(policy) => set({ policy })}
      />
      <Knobs>
        <Knob of={bind('lagAMs')} label="Follower A lags by" print={ms} />
        <Knob of={bind('lagBMs')} label="Follower B lags by" print={ms} />
        <Knob of={bind('everyMs')} label="Time between reads" print={ms} />
      </Knobs>
      <Picture state={state} reads={reads} />
      <Said>{sentence(state, reads)}</Said>
    </WidgetFrame>
  );
}

const nodes: readonly Node[] = ['leader', 'A', 'B'];
const laneOf = (node: Node): number => 1 + nodes.indexOf(node);

function Picture({ state, reads }: { state: State; reads: readonly Read[] }) {
  const end = Math.max(
    (countOfReads + 1) * state.everyMs,
    ...reads.map(({ answered }) => answered + state.everyMs),
  );
  const begin = -0.08 * end;
  const time: Axis = { name: 'after the write', min: begin, max: end, print: ms, ticks: ticks(end) };
  const lanes: Lane[] = [
    {
      name: 'user',
      spans: reads.flatMap(waitOf),
      moments: [
        { at: 0, hue: 'ink', name: 'writes' },
        ...reads.map((read, turn) => momentOf(read, turn, isCrowded(read, reads[turn + 1], state))),
      ],
    },
    ...nodes.map((node) => ({
      name: node === 'leader' ? node : `follower ${node}`,
      spans: lifeOf(node, state, begin, end),
      moments: reads
        .filter((read) => read.node === node)
        .map(({ answered }) => ({ at: answered, hue: 'ink' as const, look: 'ring' as const })),
    })),
  ];
  const copies = (['A', 'B'] as const).map((node): Arrow => ({
    from: [1, 0],
    to: [laneOf(node), hasFrom(node, state)],
    hue: 'own',
    dash: true,
  }));
  const asked = reads.map(({ answered, node, sees }): Arrow => ({
    from: [0, answered],
    to: [laneOf(node), answered],
    hue: sees ? 'own' : 'other',
  }));
  return (
    <div>
      <Lanes
        time={time}
        lanes={lanes}
        arrows={[{ from: [0, 0], to: [1, 0], hue: 'ink' }, ...copies, ...asked]}
        says={told(reads)}
        height={2.6}
      />
      <p class="figure-key">
        Bar: has the write · dashed arrow: the write on its way · ring: answers a read · dashes on the user’s
        line: waiting for an answer
      </p>
    </div>
  );
}

const ticks = (end: number): number[] => {
  const step = end > 6000 ? 2000 : end > 3000 ? 1000 : end > 1500 ? 500 : 200;
  return Array.from({ length: Math.floor(end / step) + 1 }, (_, index) => index * step);
};

/** Whether the next response is so close that their labels would overlap. */
const isCrowded = ({ answered }: Read, next: Read | undefined, { everyMs }: State): boolean =>
  next !== undefined && next.answered - answered < everyMs * 0.6;

/** Labels alternate between below and above, so that they do not overlap on a phone. */
const momentOf = ({ answered, sees }: Read, turn: number, isCrowded: boolean): Moment => ({
  at: answered,
  hue: sees ? 'own' : 'other',
  look: sees ? 'disc' : 'ring',
  name: isCrowded ? undefined : sees ? 'there' : 'missing',
  side: turn % 2 === 0 ? 'below' : 'above',
});

const waitOf = ({ asked, answered }: Read): Span[] =>
  answered > asked ? [{ from: asked, to: answered, hue: 'other', look: 'dashed' }] : [];

const lifeOf = (node: Node, state: State, begin: number, end: number): Span[] => {
  const from = Math.min(end, hasFrom(node, state));
  return [
    { from: begin, to: from, hue: 'soft', look: 'line' },
    { from, to: end, hue: 'own' },
  ];
};

const told = (reads: readonly Read[]): string =>
  reads
    .map(
      ({ answered, node, sees }) =>
        `After ${ms(answered)} ${node === 'leader' ? 'the leader' : `follower ${node}`} answers: ${sees ? 'there' : 'missing'}.`,
    )
    .join(' ');

function sentence({ policy }: State, reads: readonly Read[]): string {
  const missing = reads.filter(({ anomaly }) => anomaly === 'own write missing').length;
  const again = reads.filter(({ anomaly }) => anomaly === 'gone again').length;
  const waited = Math.max(...reads.map(({ asked, answered }) => answered - asked));
  const times = (count: number) => (count === 1 ? 'once' : `${count} times`);
  const wrong = [
    missing > 0 && `is missing ${times(missing)}`,
    again > 0 && `disappears ${times(again)} after it was seen`,
  ].filter((part) => part !== false);
  const cost =
    policy === 'leader'
      ? ', but the leader has to answer them all'
      : waited > 0
        ? `, but a read waits up to ${ms(waited)}`
        : '';
  return `In ${reads.length} reads, the user’s own write ${wrong.join(', and ') || 'is never missing'}${cost}.`;
}
