import { MachineFrame } from 'lockstep/figures/parts/machine-frame.tsx';
import { replay } from 'lockstep/figures/parts/machine.ts';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { keysPerPage, knobs, machine, writtenCount, type Page } from './model.ts';
import './widget.css';

/** The pages that a B-tree reads for a lookup, and writes for an insert. */
export function BTree(props: Start<typeof knobs>) {
  const widget = useWidget('b-tree', knobs, props);
  const run = replay(machine, widget.state.moves);
  return (
    <MachineFrame
      of={widget}
      run={run}
      question="Most inserts write one page. Can you find an insert that writes five?"
      opening="The root’s keys, 30 and 60, divide the index into three ranges, each with a leaf page."
      failure={writtenCount(run.state) === 5 ? 'Every lookup now reads one more page.' : undefined}
    >
      <ul class="page-tree" aria-label="The pages of the index, from the root to the leaves">
        <Subtree page={run.state.root} />
      </ul>
    </MachineFrame>
  );
}

function Subtree({ page }: { page: Page }) {
  return (
    <li>
      <div data-access={page.access}>
        {Array.from({ length: keysPerPage }, (_, slot) => (
          <span key={slot}>{page.keys[slot]} </span>
        ))}
        <small>{page.access}</small>
      </div>
      {page.children.length > 0 && (
        <ul>
          {page.children.map((child, index) => (
            <Subtree key={index} page={child} />
          ))}
        </ul>
      )}
    </li>
  );
}
