import { bytes, duration, percent, rounded } from 'lockstep/figures/parts/quantity.ts';
import {
  queriedCity,
  queriedTicket,
  queryBytes,
  touchedBlocks,
  layOutValues,
  type State,
  type StoredValue,
} from './model.ts';

/** Read throughput of a good drive in 2025. */
const bytesPerSecond = 3e9;

const storeNames = { rows: 'row store', columns: 'column store' };

const queryLabels = {
  row: `Ticket ${queriedTicket}`,
  sum: 'The sum of all prices',
  where: `Price and buyer of the tickets for ${queriedCity}`,
  insert: 'A new ticket',
};

/**
 * Describes the query's cost in the drawn table and the whole table, and compares it with the other layout.
 */
export function summarise(state: State, values: readonly StoredValue[]): string {
  const { layout, query, rows } = state;
  const other = layout === 'rows' ? 'columns' : 'rows';
  const otherStore = storeNames[other];
  const { blocks, share } = touchedBlocks(values);
  const count = blocks.length;
  const verb = query === 'insert' ? 'written' : 'read';
  const drawn = `${queryLabels[query]}, in a ${storeNames[layout]}: ${count} ${count === 1 ? 'block is' : 'blocks are'} ${verb}`;
  const others = touchedBlocks(layOutValues({ ...state, layout: other })).blocks.length;
  const what = query === 'insert' ? 'new' : 'needed';
  const use = share === 1 ? `all of that data is ${what}` : `${percent(share)} of that data is ${what}`;
  if (query === 'row' || query === 'insert')
    return `${drawn}, and ${use}. A ${otherStore} would ${query === 'insert' ? 'write' : 'read'} ${others}.`;
  const ownBytes = queryBytes(layout, state);
  const otherBytes = queryBytes(other, state);
  return `${drawn}, and ${use}. With ${rounded(rows)} tickets, the query reads ${bytes(ownBytes)}, which takes ${duration(ownBytes / bytesPerSecond, 2)} at 3 GB/s. A ${otherStore} would read ${bytes(otherBytes)}.`;
}
