import { bytes, exact, percent } from '../../../src/figures/parts/quantity.ts';
import { FigureSummary } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import { estimate, knobs, nearestPowerOfTwo, periodSeconds, type State } from './model.ts';
import { formatLarge, formatBytes } from './format.ts';
import './widget.css';

const periods = [
  ['day', 'the whole day'],
  ['hour', 'one hour'],
  ['ten-minutes', 'ten minutes'],
] as const;

const formatPercent = (value: number) => percent(value / 100);

interface LabelProps {
  /** The plural noun for the actions, such as "photos" or "requests". */
  what?: string;
}

/** A back-of-the-envelope estimate, with every step shown to two significant digits. */
export function Envelope({ what = 'photos', ...props }: Start<typeof knobs> & LabelProps) {
  const widget = useWidget('envelope', knobs, props);
  const { state, bind, set } = widget;
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('people')} label="Users" print={formatLarge} />
        <Knob of={bind('active')} label="Active on a given day" print={formatPercent} />
        <Knob
          of={bind('actions')}
          label={`${what.charAt(0).toUpperCase()}${what.slice(1)} per active user`}
        />
        <Knob of={bind('peak')} label="Peak load" print={(factor) => `${factor} × mean`} />
        <Knob of={bind('size')} label="Size of each" print={(size) => bytes(size)} />
        <Knob of={bind('writes')} label="Share that is stored" print={formatPercent} />
        <Knob of={bind('copies')} label="Copies kept" />
        <Knob of={bind('years')} label="Years kept" />
        <Knob of={bind('machine')} label="A machine handles" print={(rate) => `${exact(rate)}/s`} />
        <Knob of={bind('disk')} label="A disk holds" print={(size) => `${size} TB`} />
      </Knobs>
      <Choice
        label="Spread over"
        options={periods}
        value={state.within}
        onChange={(within) => set({ within })}
      />
      <EstimateTable state={state} what={what} />
      <FigureSummary quiet>{summarise(state)}</FigureSummary>
      <PowersOfTwo />
    </WidgetFrame>
  );
}

/** One row per step: its name, calculation, result and nearest power of two. */
function EstimateTable({ state, what }: { state: State; what: string }) {
  const { daily, meanRate, peakRate, traffic, storedDaily, replicated, total, servers, disks } =
    estimate(state);
  const size = bytes(state.size);
  const rows = [
    [
      `${what} a day`,
      `${formatLarge(state.people)} × ${formatPercent(state.active)} × ${exact(state.actions)}`,
      formatLarge(daily),
      daily,
    ],
    ['per second, on average', `÷ ${exact(periodSeconds[state.within])} s`, formatLarge(meanRate)],
    ['per second, at the peak', `× ${state.peak}`, formatLarge(peakRate)],
    ['machines', `÷ ${exact(state.machine)} a second`, formatLarge(servers, exact)],
    [
      'traffic at the peak',
      `${formatLarge(peakRate)} a second × ${size}`,
      `${formatBytes(traffic)}/s = ${formatBitRate(traffic)}`,
    ],
    [
      'stored a day',
      `${formatLarge(daily)} × ${formatPercent(state.writes)} × ${size}`,
      formatBytes(storedDaily),
      storedDaily,
    ],
    ['with all copies', `× ${state.copies}`, formatBytes(replicated), replicated],
    [
      state.years === 1 ? 'in a year' : `in ${state.years} years`,
      `× 365${state.years === 1 ? '' : ` × ${state.years}`}`,
      formatBytes(total),
      total,
    ],
    ['disks', `÷ ${state.disk} TB`, formatLarge(disks, exact)],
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
        {rows.map(([name, calculation, result, count]) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            <td>{calculation}</td>
            <td>
              <strong>{result}</strong>
            </td>
            <td>
              {count !== undefined && count >= 1 && (
                <>
                  2<sup>{nearestPowerOfTwo(count)}</sup>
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
const formatBitRate = (perSecond: number): string =>
  formatBytes(perSecond * 8)
    .replace(/B$/, 'b')
    .concat('/s');

function summarise(state: State): string {
  const { peakRate, servers, disks, total } = estimate(state);
  return `At the peak, about ${formatLarge(peakRate)} a second arrive, which takes ${formatLarge(servers, exact)} ${servers === 1 ? 'machine' : 'machines'}. Storing ${formatBytes(total)} takes ${formatLarge(disks, exact)} ${disks === 1 ? 'disk' : 'disks'}. If one of the inputs is wrong by a factor of two, so is every result that depends on it.`;
}

const powers = [
  [7, '128', 'characters in ASCII'],
  [8, '256', 'values of a byte'],
  [10, '1,024: a thousand', '1 KiB; 2.4 % more than a kB'],
  [16, '65,536', 'ports per IP address'],
  [20, '1.05 million', '1 MiB; 4.9 % more than an MB'],
  [30, '1.07 billion', '1 GiB; 7.4 % more than a GB'],
  [32, '4.29 billion', 'IPv4 addresses; values of a 32-bit id'],
  [40, '1.1 trillion', '1 TiB; 10 % more than a TB'],
  [50, '1.13 quadrillion', '1 PiB; 13 % more than a PB'],
  [63, '9.2 quintillion', 'the highest signed 64-bit id'],
] as const;

/** A collapsible table of the powers of two that are common in estimates. */
function PowersOfTwo() {
  return (
    <details class="envelope-powers">
      <summary>Powers of two, and where you meet them</summary>
      <table>
        <thead>
          <tr>
            <th scope="col">power</th>
            <th scope="col">value</th>
            <th scope="col">where you meet it</th>
          </tr>
        </thead>
        <tbody>
          {powers.map(([power, value, meaning]) => (
            <tr key={power}>
              <th scope="row">
                2<sup>{power}</sup>
              </th>
              <td>{value}</td>
              <td>{meaning}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <p>
        1 kB is 1,000 bytes, 1 KiB is 1,024. Network speeds are in bits: 1 Gb/s is 125 MB/s. A day has 86,400
        s, nearly 10⁵, and a year 3.2 × 10⁷.
      </p>
    </details>
  );
}
