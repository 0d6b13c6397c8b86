import type { Axis } from 'lockstep/figures/parts/axis.ts';
import { Lanes, type Arrow, type Lane } from 'lockstep/figures/parts/lanes.tsx';
import { duration } from 'lockstep/figures/parts/quantity.ts';
import { Readouts, FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import {
  crashAt,
  simulate,
  liveFollowers,
  knobs,
  lostWrites,
  type FailoverResult,
  type State,
} from './model.ts';

const formatMs = (value: number) => (Number.isFinite(value) ? duration(value / 1000, 2) : 'never');
const promotionOptions = [
  ['most', 'the most up to date'],
  ['other', 'the other one'],
] as const;
const waitLabels = ['no followers', 'one follower', 'both followers'];
const downLabels = ['none', 'B', 'A and B'];

/**
 * Leader failover: how many acknowledged writes are lost, depending on how many followers a write waits for.
 */
export function FailOver(props: Start<typeof knobs>) {
  const widget = useWidget('fail-over', knobs, props);
  const { state, bind, set } = widget;
  const result = simulate(state);
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('wait')} label="A write waits for" print={(count) => waitLabels[count] ?? ''} />
        <Knob of={bind('away')} label="Followers down" print={(count) => downLabels[count] ?? ''} />
        <Knob of={bind('lagAMs')} label="Delay to follower A" print={formatMs} />
        <Knob of={bind('lagBMs')} label="Delay to follower B" print={formatMs} />
        <Knob of={bind('everyMs')} label="Time between writes" print={formatMs} />
      </Knobs>
      <Choice
        label="New leader"
        options={promotionOptions}
        value={state.promote}
        onChange={(promote) => set({ promote })}
      />
      <Diagram state={state} result={result} />
      <Readouts
        values={[
          ['writes acknowledged', result.writes.filter(({ ackedAt }) => ackedAt !== undefined).length],
          ['acknowledged but lost', lostWrites(result).length],
          ['added write latency', formatMs(result.latency)],
        ]}
      />
      <FigureSummary>{summarise(state, result)}</FigureSummary>
    </WidgetFrame>
  );
}

function Diagram({ state, result }: { state: State; result: FailoverResult }) {
  const end = crashAt + 130;
  const timeAxis: Axis = {
    name: 'after the first write',
    min: -15,
    max: end,
    print: formatMs,
    ticks: [0, 100, 200, 300, 400],
  };
  const up = liveFollowers(state);
  const lost = new Set(lostWrites(result));
  const lane = (name: 'A' | 'B'): Lane => {
    const isUp = up.some((one) => one.name === name);
    const isPromoted = result.leader === name;
    return {
      name: `follower ${name}`,
      spans: isUp ? [{ from: -15, to: end, hue: 'soft', look: 'line' }] : [],
      moments: isUp
        ? isPromoted
          ? [{ at: crashAt + 15, hue: 'own', name: 'new leader', side: 'below' }]
          : []
        : [{ at: 0, hue: 'other', look: 'cross', name: 'down', side: 'right' }],
    };
  };
  const lanes: Lane[] = [
    {
      name: 'client',
      moments: result.writes
        .filter(({ ackedAt }) => ackedAt !== undefined)
        .map((write) => ({
          at: write.ackedAt ?? 0,
          hue: lost.has(write) ? ('other' as const) : ('own' as const),
          look: lost.has(write) ? ('cross' as const) : ('disc' as const),
        })),
    },
    {
      name: 'leader',
      spans: [{ from: -15, to: crashAt, hue: 'ink', look: 'line' }],
      moments: [{ at: crashAt, hue: 'other', look: 'cross', name: 'crashes', side: 'right' }],
    },
    lane('A'),
    lane('B'),
  ];
  const replicationArrows = result.writes.flatMap((write) =>
    up.map(({ name, lag }): Arrow => {
      const row = name === 'A' ? 2 : 3;
      const reached = Math.min(1, (crashAt - write.at) / lag);
      return {
        from: [1, write.at],
        to: [1 + (row - 1) * reached, Math.min(write.at + lag, crashAt)],
        hue: lost.has(write) ? 'other' : 'soft',
        dash: reached < 1,
      };
    }),
  );
  return (
    <div>
      <Lanes
        time={timeAxis}
        lanes={lanes}
        arrows={replicationArrows}
        says="Writes being replicated to the followers until the leader crashes"
        height={2.6}
      />
      <p class="figure-key">
        On the client’s line, disc: acknowledged and safe · cross: acknowledged but lost. Dashed: still in
        flight when the leader crashed. A follower’s ack has the same delay as the write.
      </p>
    </div>
  );
}

function summarise({ wait, away }: State, result: FailoverResult): string {
  const lost = lostWrites(result).length;
  if (!Number.isFinite(result.latency))
    return `With ${away === 1 ? 'one follower' : 'both followers'} down, no write can be acknowledged, even though the leader is healthy.`;
  if (!result.leader) return `No follower is left to take over, and every acknowledged write is lost.`;
  if (result.writes.every(({ ackedAt }) => ackedAt === undefined))
    return `Follower ${result.leader} takes over. No write was acknowledged: each takes ${formatMs(result.latency)}, and the leader crashes first.`;
  const end =
    lost === 0
      ? 'no acknowledged write is lost'
      : `${lost} acknowledged ${lost === 1 ? 'write is' : 'writes are'} lost`;
  const failsOver = `Follower ${result.leader} takes over, and ${end}`;
  if (wait > 0)
    return `${failsOver}. Each write takes ${formatMs(result.latency)} longer than with asynchronous replication.`;
  return `${failsOver}${lost === 0 ? ', by luck' : ''}: writes are acknowledged without waiting for a follower.`;
}
