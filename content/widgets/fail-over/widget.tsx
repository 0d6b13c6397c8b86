import type { Axis } from '../../../src/figures/parts/axis.ts';
import { Lanes, type Arrow, type Lane } from '../../../src/figures/parts/lanes.tsx';
import { duration } from '../../../src/figures/parts/quantity.ts';
import { Readouts, Said } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import { diesAt, failOver, followers, knobs, lostOf, type FailOver as Outcome, type State } from './model.ts';

const ms = (value: number) => (Number.isFinite(value) ? duration(value / 1000, 2) : 'never');
const heirs = [
  ['most', 'the most up to date'],
  ['other', 'the other one'],
] as const;
const waits = ['nobody', 'one follower', 'both followers'];
const aways = ['none', 'B', 'A and B'];

/**
 * Leader failover: how many acknowledged writes are lost, depending on how many followers a write waits for.
 */
export function FailOver(start: Start<typeof knobs>) {
  const widget = useWidget('fail-over', knobs, start);
  const { state, bind, set } = widget;
  const outcome = failOver(state);
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('wait')} label="A write waits for" print={(count) => waits[count] ?? ''} />
        <Knob of={bind('away')} label="Followers down" print={(count) => aways[count] ?? ''} />
        <Knob of={bind('lagAMs')} label="Delay to follower A" print={ms} />
        <Knob of={bind('lagBMs')} label="Delay to follower B" print={ms} />
        <Knob of={bind('everyMs')} label="Time between writes" print={ms} />
      </Knobs>
      <Choice
        label="New leader"
        options={heirs}
        value={state.promote}
        onChange={(promote) => set({ promote })}
      />
      <Picture state={state} outcome={outcome} />
      <Readouts
        values={[
          ['writes confirmed', outcome.writes.filter(({ told }) => told !== undefined).length],
          ['of these, lost', lostOf(outcome).length],
          ['wait per write', ms(outcome.latency)],
        ]}
      />
      <Said>{sentence(state, outcome)}</Said>
    </WidgetFrame>
  );
}

function Picture({ state, outcome }: { state: State; outcome: Outcome }) {
  const end = diesAt + 130;
  const time: Axis = {
    name: 'after the first write',
    min: -15,
    max: end,
    print: ms,
    ticks: [0, 100, 200, 300, 400],
  };
  const up = followers(state);
  const lost = new Set(lostOf(outcome));
  const lane = (name: 'A' | 'B'): Lane => {
    const isUp = up.some((one) => one.name === name);
    const isNext = outcome.leader === name;
    return {
      name: `follower ${name}`,
      spans: isUp ? [{ from: -15, to: end, hue: 'soft', look: 'line' }] : [],
      moments: isUp
        ? isNext
          ? [{ at: diesAt + 15, hue: 'own', name: 'new leader', side: 'below' }]
          : []
        : [{ at: 0, hue: 'other', look: 'cross', name: 'down', side: 'right' }],
    };
  };
  const lanes: Lane[] = [
    {
      name: 'client',
      moments: outcome.writes
        .filter(({ told }) => told !== undefined)
        .map((write) => ({
          at: write.told ?? 0,
          hue: lost.has(write) ? ('other' as const) : ('own' as const),
          look: lost.has(write) ? ('cross' as const) : ('disc' as const),
        })),
    },
    {
      name: 'leader',
      spans: [{ from: -15, to: diesAt, hue: 'ink', look: 'line' }],
      moments: [{ at: diesAt, hue: 'other', look: 'cross', name: 'dies', side: 'right' }],
    },
    lane('A'),
    lane('B'),
  ];
  const copies = outcome.writes.flatMap((write) =>
    up.map(({ name, lag }): Arrow => {
      const row = name === 'A' ? 2 : 3;
      const reached = Math.min(1, (diesAt - write.at) / lag);
      return {
        from: [1, write.at],
        to: [1 + (row - 1) * reached, Math.min(write.at + lag, diesAt)],
        hue: lost.has(write) ? 'other' : 'soft',
        dash: reached < 1,
      };
    }),
  );
  return (
    <div>
      <Lanes
        time={time}
        lanes={lanes}
        arrows={copies}
        says="Writes on their way to the followers until the leader dies"
        height={2.6}
      />
      <p class="figure-key">
        On the client’s line, disc: write confirmed and safe · cross: confirmed, but lost. Dashed: still on
        its way when the leader died. A follower’s answer takes as long as the write took to get there.
      </p>
    </div>
  );
}

function sentence({ wait, away }: State, outcome: Outcome): string {
  const lost = lostOf(outcome).length;
  if (!Number.isFinite(outcome.latency))
    return `With ${away === 1 ? 'one follower' : 'both followers'} down, no write can be confirmed, although the leader works.`;
  if (!outcome.leader) return `No follower is left to take over, and every confirmed write is lost.`;
  if (outcome.writes.every(({ told }) => told === undefined))
    return `Follower ${outcome.leader} takes over. No write was confirmed: each takes ${ms(outcome.latency)}, and the leader dies before.`;
  const end =
    lost === 0
      ? 'no confirmed write is lost'
      : `${lost} confirmed ${lost === 1 ? 'write is' : 'writes are'} lost`;
  const takesOver = `Follower ${outcome.leader} takes over, and ${end}`;
  if (wait > 0) return `${takesOver}. Each write takes ${ms(outcome.latency)} longer than without waiting.`;
  return `${takesOver}${lost === 0 ? ', by luck' : ''}: writes are confirmed without waiting for a follower.`;
}
