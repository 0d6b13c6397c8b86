import { bytes, duration, percent, rounded } from '../../../src/figures/parts/quantity.ts';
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
  const { blocks, share } = touchedBlocks(values);
  const [count, verb] = [blocks.length, query === 'insert' ? 'written' : 'read'];
  const drawn = `${queryLabels[query]}, stored by ${layout}: ${count} ${count === 1 ? 'block is' : 'blocks are'} ${verb}`;
  const others = touchedBlocks(layOutValues({ ...state, layout: other })).blocks.length;
  const what = query === 'insert' ? 'new' : 'needed';
  const use =
    share === 1
      ? `everything in ${count === 1 ? 'it' : 'them'} is ${what}`
      : `${percent(share)} of what is in ${count === 1 ? 'it' : 'them'} is ${what}`;
  if (query === 'row' || query === 'insert')
    return `${drawn}, and ${use}. Stored by ${other}, it would be ${others}.`;
  const [ownBytes, otherBytes] = [queryBytes(layout, state), queryBytes(other, state)];
  return `${drawn}, and ${use}. With ${rounded(rows)} tickets, that makes ${bytes(ownBytes)}, or ${duration(ownBytes / bytesPerSecond, 2)} for a drive that reads 3 GB/s; stored by ${other}, it would be ${bytes(otherBytes)}.`;
}
