import type { Cell } from './check.ts';
import type { PartitionView } from './trace.ts';

const stateLabels: Record<Cell['state'], string> = {
  there: '',
  compacted: ', compacted',
  retired: ', retired',
  lost: ', confirmed and lost',
  strange: ', should not be there',
};

/** Draws a box for each assigned offset of each partition, and marks the consumer group's position. */
export function Partitions({ rows, views }: { rows: readonly Cell[][]; views: readonly PartitionView[] }) {
  return (
    <ol class="event-partitions">
      {rows.map((cells, partition) => (
        <li key={partition}>
          <span>Partition {partition}</span>
          <ol>
            {cells.map((cell, offset) => (
              <li
                key={offset}
                class={`is-${cell.state} ${views[partition]?.reader === offset ? 'is-next' : ''}`}
              >
                <b>{cell.text}</b>
                <span class="visually-hidden">{stateLabels[cell.state]}, offset </span>
                <i>{offset}</i>
              </li>
            ))}
            <li class={`event-end ${views[partition]?.reader === cells.length ? 'is-next' : ''}`}>
              <b aria-hidden="true" />
              <span class="visually-hidden">next offset: </span>
              <i>{cells.length}</i>
            </li>
          </ol>
        </li>
      ))}
    </ol>
  );
}
