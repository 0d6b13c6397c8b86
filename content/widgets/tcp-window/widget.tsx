import { plural } from 'lockstep/figures/parts/plural.ts';
import { FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import { blockedIn, fileOf, knobs, packetCount, transfer, type Round } from './model.ts';
import './widget.css';

const transports = [
  ['tcp', 'TCP: one stream'],
  ['quic', 'QUIC: a stream per file'],
] as const;

/** The packets of each round trip, and what the loss of one does to the others. */
export function TcpWindow(props: Start<typeof knobs>) {
  const widget = useWidget('tcp-window', knobs, props);
  const { state, set, bind } = widget;
  const rounds = transfer(state);
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('lost')} label="Lost packet" print={(lost) => (lost === 0 ? 'none' : String(lost))} />
      </Knobs>
      <Choice
        label="Transport"
        options={transports}
        value={state.transport}
        onChange={(transport) => set({ transport })}
      />
      <ol class="tcp-rounds" aria-label="Round trips">
        {rounds.map(({ window, packets }, index) => (
          <li key={index}>
            <p>
              Trip {index + 1} <small>window {window}</small>
            </p>
            <div>
              {packets.map(({ number, fate }) => (
                <span
                  key={number}
                  role="img"
                  aria-label={`Packet ${number} of file ${fileOf(number)}: ${fate}`}
                  data-fate={fate}
                >
                  {number} <small>{fate === 'lost' ? 'lost' : fileOf(number)}</small>
                </span>
              ))}
            </div>
          </li>
        ))}
      </ol>
      <FigureSummary>{summarise(state.lost, rounds)}</FigureSummary>
    </WidgetFrame>
  );
}

function summarise(lost: number, rounds: Round[]): string {
  const total = `${packetCount} packets take ${rounds.length} round trips.`;
  if (lost === 0) return `The window doubles after each round trip, so ${total}`;
  const slowdown = `The loss ends slow start, and ${total}`;
  const blocked = blockedIn(rounds);
  if (blocked.length === 0) return slowdown;
  const unrelated = blocked.filter((packet) => fileOf(packet) !== fileOf(lost));
  const files =
    unrelated.length > 0 ? `including ${unrelated.length} from the other file` : 'all from the same file';
  return `${slowdown} Until packet ${lost} is sent again, the receiver holds back ${plural(blocked.length, 'packet')} (dashed), ${files}.`;
}
