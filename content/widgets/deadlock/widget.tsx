import { MachineFrame } from 'lockstep/figures/parts/machine-frame.tsx';
import { replay } from 'lockstep/figures/parts/machine.ts';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Choice } from 'lockstep/figures/parts/widget.tsx';
import { failureIn, knobs, machineFor, isBlocked, isDone, type Transfer } from './model.ts';
import './widget.css';

const options = [
  ['payer', 'payer first'],
  ['sorted', 'alphabetical'],
] as const;

/** Three transfers that lock two accounts each. The reader is the scheduler. */
export function Deadlock(props: Start<typeof knobs>) {
  const widget = useWidget('deadlock', knobs, props);
  const run = replay(machineFor(widget.state.order), widget.state.moves);
  return (
    <MachineFrame
      of={widget}
      run={run}
      question="Can you schedule the transfers so that none finishes?"
      opening="T1 pays from X to Y, T2 from Y to Z, and T3 from Z to X."
      failure={failureIn(run.state)}
    >
      <Choice
        label="Lock order"
        options={options}
        value={widget.state.order}
        onChange={(order) => widget.set({ order })}
      />
      <LockGraph transfers={run.state} />
    </MachineFrame>
  );
}

/** Clockwise, so that each transfer lies between its two accounts. */
const ring = ['X', 'T1', 'Y', 'T2', 'Z', 'T3'];
const radius = 100;

function placeOf(name: string): { x: number; y: number } {
  const angle = (2 * Math.PI * (ring.indexOf(name) - 0.5)) / ring.length;
  return { x: Math.round(radius * Math.sin(angle)), y: Math.round(-radius * Math.cos(angle)) };
}

interface Edge {
  from: string;
  to: string;
  kind: 'held by' | 'waits for' | 'will need';
}

function edgesOf(transfers: Transfer[], transfer: Transfer): Edge[] {
  const { name, holds, needs } = transfer;
  const awaited = isBlocked(transfers, transfer) ? needs[0] : undefined;
  return [
    ...holds.map((account): Edge => ({ from: account, to: name, kind: 'held by' })),
    ...needs.map((account): Edge => ({
      from: name,
      to: account,
      kind: account === awaited ? 'waits for' : 'will need',
    })),
  ];
}

function Arrow({ from, to, kind }: Edge) {
  const start = placeOf(from);
  const end = placeOf(to);
  const degrees = Math.round((Math.atan2(end.y - start.y, end.x - start.x) * 180) / Math.PI);
  // The label is outside the ring, beyond the middle of the arrow.
  const label = { x: (start.x + end.x) * 0.75, y: (start.y + end.y) * 0.6 };
  return (
    <g data-kind={kind}>
      <g transform={`translate(${start.x} ${start.y}) rotate(${degrees})`}>
        <path d="M26 0H74" />
        <path d="M66 -5L74 0L66 5" stroke-dasharray="none" />
      </g>
      <text x={label.x} y={label.y}>
        {kind}
      </text>
    </g>
  );
}

function LockGraph({ transfers }: { transfers: Transfer[] }) {
  const edges = transfers.flatMap((transfer) => edgesOf(transfers, transfer));
  const description = edges.map(({ from, kind, to }) => `${from} ${kind} ${to}`).join(', ');
  return (
    <svg
      class="lock-graph"
      viewBox="-155 -116 310 232"
      role="img"
      aria-label={description || 'No account is locked.'}
    >
      {edges.map((edge) => (
        <Arrow key={edge.from + edge.to} {...edge} />
      ))}
      {ring.map((name) => {
        const { x, y } = placeOf(name);
        const transfer = transfers.find((candidate) => candidate.name === name);
        return (
          <g key={name} transform={`translate(${x} ${y})`}>
            {transfer ? <circle r={20} /> : <rect x={-17} y={-17} width={34} height={34} rx={3} />}
            <text>{transfer && isDone(transfer) ? 'done' : name}</text>
          </g>
        );
      })}
    </svg>
  );
}
