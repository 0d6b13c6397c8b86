import { CellRows, type Cell } from 'lockstep/figures/parts/cell-rows.tsx';
import { MachineFrame } from 'lockstep/figures/parts/machine-frame.tsx';
import { replay } from 'lockstep/figures/parts/machine.ts';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Choice } from 'lockstep/figures/parts/widget.tsx';
import { failureIn, knobs, machineFor, offeredEpoch, type Copy, type Crossing } from './model.ts';

const options = [
  ['resume', 'resume'],
  ['drop', 'drop'],
  ['read', 'read owner'],
  ['claim', 'claim'],
] as const;

/** A player's handoff between two region servers. The reader loses or delays its messages. */
export function BorderCrossing(props: Start<typeof knobs>) {
  const widget = useWidget('border-crossing', knobs, props);
  const run = replay(machineFor(widget.state.rule), widget.state.moves);
  return (
    <MachineFrame
      of={widget}
      run={run}
      question="Can you make Ann exist twice, or not at all?"
      opening="Ann has reached the border. West simulates her, and East has a read-only copy."
      failure={failureIn(run.state)}
    >
      <Choice
        label="On a timeout"
        options={options}
        value={widget.state.rule}
        onChange={(rule) => widget.set({ rule })}
      />
      <Regions {...run.state} />
    </MachineFrame>
  );
}

const copies: Record<Copy, Cell> = {
  active: { text: 'Ann', note: 'active', hue: 'own' },
  frozen: { text: 'Ann', note: 'frozen', hue: 'other' },
  ghost: { text: 'Ann', note: 'read-only', look: 'dashed' },
};

const messages: Record<'offer' | 'ack', Cell> = {
  offer: { text: 'offer →', note: `epoch ${offeredEpoch}` },
  ack: { text: '← ack', note: `epoch ${offeredEpoch + 1}` },
};

function Regions({ west, east, inFlight, row }: Crossing) {
  const message = inFlight ? messages[inFlight] : undefined;
  const record: Cell = { text: `Ann’s owner: ${row.owner}`, note: `epoch ${row.epoch}`, hue: 'third' };
  return (
    <CellRows
      says="Ann’s copies and her owner"
      columns={['West', 'network', 'East']}
      rows={[
        { name: 'Servers', cells: [copies[west], message, copies[east]] },
        { name: 'Database', span: 3, cells: [record] },
      ]}
    />
  );
}
