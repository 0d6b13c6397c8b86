import { bytes, exact, percent } from '../../../src/figures/parts/quantity.ts';
import { Said } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import { estimate, knobs, powerOfTwo, seconds, type State } from './model.ts';
import { large, room } from './large.ts';
import { PowersOfTwo } from './powers.tsx';
import './widget.css';

const spans = [
  ['day', 'the whole day'],
  ['hour', 'one hour'],
  ['ten-minutes', 'ten minutes'],
] as const;

const share = (value: number) => percent(value / 100);

interface Words {
  /** The plural noun for the actions, such as "photos" or "requests". */
  what?: string;
}

/** A back-of-the-envelope estimate, with every step shown to two significant digits. */
export function Envelope({ what = 'photos', ...start }: Start<typeof knobs> & Words) {
  const widget = useWidget('envelope', knobs, start);
  const { state, bind, set } = widget;
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('people')} label="Users" print={large} />
        <Knob of={bind('active')} label="Active on a given day" print={share} />
        <Knob
          of={bind('actions')}
          label={`${what.charAt(0).toUpperCase()}${what.slice(1)} per active user`}
        />
        <Knob of={bind('peak')} label="Peak load" print={(factor) => `${factor} × mean`} />
        <Knob of={bind('size')} label="Size of each" print={(size) => bytes(size)} />
        <Knob of={bind('writes')} label="Share that is stored" print={share} />
        <Knob of={bind('copies')} label="Copies kept" />
        <Knob of={bind('years')} label="Years kept" />
        <Knob of={bind('machine')} label="A machine handles" print={(rate) => `${exact(rate)}/s`} />
        <Knob of={bind('disk')} label="A disk holds" print={(size) => `${size} TB`} />
      </Knobs>
      <Choice
        label="Spread over"
        options={spans}
        value={state.within}
        onChange={(within) => set({ within })}
      />
      <Sums state={state} what={what} />
      <Said quiet>{sentence(state)}</Said>
      <PowersOfTwo />
    </WidgetFrame>
  );
}

/** One row per step: its name, calculation, result and nearest power of two. */
function Sums({ state, what }: { state: State; what: string }) {
  const { daily, mean, atPeak, traffic, stored, kept, total, machines, disks } = estimate(state);
  const size = bytes(state.size);
  const rows = [
    [
      `${what} a day`,
      `${large(state.people)} × ${share(state.active)} × ${exact(state.actions)}`,
      large(daily),
      daily,
    ],
    ['per second, on average', `÷ ${exact(seconds[state.within])} s`, large(mean)],
    ['per second, at the peak', `× ${state.peak}`, large(atPeak)],
    ['machines', `÷ ${exact(state.machine)} a second`, large(machines, exact)],
    ['traffic at the peak', `${large(atPeak)} a second × ${size}`, `${room(traffic)}/s = ${bits(traffic)}`],
    ['stored a day', `${large(daily)} × ${share(state.writes)} × ${size}`, room(stored), stored],
    ['with all copies', `× ${state.copies}`, room(kept), kept],
    [
      state.years === 1 ? 'in a year' : `in ${state.years} years`,
      `× 365${state.years === 1 ? '' : ` × ${state.years}`}`,
      room(total),
      total,
    ],
    ['disks', `÷ ${state.disk} TB`, large(disks, exact)],
  ] as const;
  return (
    <table class="envelope">
      <caption class="visually-hidden">The estimate, step by step</caption>
      <thead>
        <tr>
          <th scope="col">what</th>
          <th scope="col">calculation</th>
          <th scope="col">result</th>
          <th scope="col">
            near 2<sup>n</sup>
          </th>
        </tr>
      </thead>
      <tbody>
        {rows.map(([name, how, result, count]) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            <td>{how}</td>
            <td>
              <strong>{result}</strong>
            </td>
            <td>
              {count !== undefined && count >= 1 && (
                <>
                  2<sup>{powerOfTwo(count)}</sup>
                </>
              )}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** Network bandwidth is quoted in bits. */
const bits = (perSecond: number): string =>
  room(perSecond * 8)
    .replace(/B$/, 'b')
    .concat('/s');

function sentence(state: State): string {
  const { atPeak, machines, disks, total } = estimate(state);
  return `At the peak, about ${large(atPeak)} a second arrive, which takes ${large(machines, exact)} ${machines === 1 ? 'machine' : 'machines'}. Storing ${room(total)} takes ${large(disks, exact)} ${disks === 1 ? 'disk' : 'disks'}. If one of the inputs is wrong by a factor of two, so is every result that depends on it.`;
}
