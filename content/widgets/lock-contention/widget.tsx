import { useMemo } from 'preact/hooks';
import type { Axis } from '../../../src/figures/parts/axis.ts';
import { BarTable } from '../../../src/figures/parts/bar-table.tsx';
import { Lanes, type Span } from '../../../src/figures/parts/lanes.tsx';
import { counted, duration, percent, rounded } from '../../../src/figures/parts/quantity.ts';
import { Said } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import { freeRate, knobs, lockLimit, play, type Outcome, type State, type Stretch } from './model.ts';

const us = (value: number) => (value === 0 ? 'none' : duration(value / 1e6, 2));
const perSecond = (rate: number) => `${rounded(rate * 1e6, 2)}/s`;
/** The label for the operations in each mode. */
const turns = ({ mode }: State) => (mode === 'lock' ? 'turns' : 'updates');
const modes = [
  ['lock', 'lock'],
  ['optimistic', 'compare-and-swap'],
] as const;

/** Lock contention: which threads work or wait, and how much lock striping helps. */
export function LockContention(start: Start<typeof knobs>) {
  const widget = useWidget('lock-contention', knobs, start);
  const { state, bind, set } = widget;
  const outcome = useMemo(() => play(state), [state]);
  const things = state.mode === 'lock' ? 'Locks' : 'Records';
  return (
    <WidgetFrame of={widget}>
      <Choice label="Method" options={modes} value={state.mode} onChange={(mode) => set({ mode })} />
      <Knobs>
        <Knob of={bind('threads')} label="Threads" />
        <Knob
          of={bind('heldUs')}
          label={state.mode === 'lock' ? 'Lock held for' : 'From read to swap'}
          print={us}
        />
        <Knob
          of={bind('outsideUs')}
          label={state.mode === 'lock' ? 'Work outside the lock' : 'Work in between'}
          print={us}
        />
        <Knob of={bind('stripes')} label={things} />
        <Knob of={bind('hot')} label="Want the same key" print={(share) => percent(share / 100)} />
      </Knobs>
      <Threads state={state} outcome={outcome} />
      <Rates state={state} outcome={outcome} />
      <Said>{sentence(state, outcome)}</Said>
    </WidgetFrame>
  );
}

const looks: Record<Stretch['is'], Pick<Span, 'hue' | 'look'>> = {
  outside: { hue: 'soft', look: 'line' },
  waiting: { hue: 'other', look: 'dashed' },
  inside: { hue: 'own', look: 'bar' },
  wasted: { hue: 'other', look: 'outline' },
};
const mostDrawn = 10;

/** A timeline of the first threads, after a short warm-up. */
function Threads({ state, outcome: { stretches } }: { state: State; outcome: Outcome }) {
  const turn = state.heldUs + state.outsideUs;
  const from = 4 * turn;
  const to = from + Math.max(4 * turn, 12 * state.heldUs);
  const time: Axis = { name: '', min: from, max: to, ticks: [] };
  const drawn = Math.min(mostDrawn, state.threads);
  const lanes = Array.from({ length: drawn }, (_, thread) => ({
    name: `thread ${thread + 1}`,
    spans: stretches
      .filter((one) => one.thread === thread && one.to > from && one.from < to)
      .map((one) => ({ from: Math.max(from, one.from), to: Math.min(to, one.to), ...looks[one.is] })),
  }));
  const others = state.threads > drawn ? ` (${state.threads - drawn} more are not shown)` : '';
  return (
    <div>
      <Lanes time={time} lanes={lanes} says="What each thread does, moment by moment" />
      <p class="figure-key">
        {us(to - from)} of {counted(drawn, 'thread')}
        {others}. Bar: {state.mode === 'lock' ? 'holds a lock' : 'update that succeeds'} ·{' '}
        {state.mode === 'lock' ? 'dashes: waits for a lock' : 'empty bar: update that fails and starts again'}{' '}
        · line: other work
      </p>
    </div>
  );
}

/** Throughput of the same threads with different numbers of stripes. */
function Rates({ state, outcome }: { state: State; outcome: Outcome }) {
  const free = freeRate(state);
  const counts = [...new Set([1, 4, 16, 64, state.stripes])].sort((a, b) => a - b);
  const what = state.mode === 'lock' ? ['lock', 'locks'] : ['record', 'records'];
  const rows = useMemo(
    () =>
      counts.map((stripes) => {
        const own = stripes === state.stripes;
        const { rate } = own ? outcome : play({ ...state, stripes });
        return {
          name: `${stripes} ${what[stripes === 1 ? 0 : 1]}`,
          cells: [perSecond(rate)],
          bars: [{ share: rate / free, hue: own ? ('own' as const) : ('soft' as const) }],
          strong: own,
        };
      }),
    [state],
  );
  const alone = {
    name: 'no conflicts',
    cells: [perSecond(free)],
    bars: [{ share: 1, hue: 'ink' as const }],
  };
  return (
    <BarTable
      caption={`Finished ${turns(state)} per second`}
      heads={['with', `${turns(state)} finished`]}
      rows={[...rows, alone]}
    />
  );
}

function sentence(state: State, { rate, waiting, wasted }: Outcome): string {
  if (state.threads === 1)
    return `A single thread finishes ${rounded(rate * 1e6, 2)} ${turns(state)} a second, and nobody is in its way.`;
  const share = percent(rate / freeRate(state));
  const done = `The threads finish ${rounded(rate * 1e6, 2)} ${turns(state)} a second, ${share} of what they could do without getting in each other’s way.`;
  const limit = lockLimit(state);
  const bound = `The busiest ${state.mode === 'lock' ? 'lock' : 'record'} allows at most ${perSecond(limit)}.`;
  const lost =
    state.mode === 'lock'
      ? `They spend ${percent(waiting)} of their time waiting.`
      : `They spend ${percent(wasted)} of their time on work that is thrown away.`;
  return `${done} ${lost} ${limit < freeRate(state) ? bound : ''}`;
}
