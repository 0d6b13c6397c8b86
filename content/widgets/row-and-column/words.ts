import { bytes, duration, percent, rounded } from '../../../src/figures/parts/quantity.ts';
import { askedCity, askedTicket, bytesFor, touchedBy, valuesOf, type State, type Value } from './model.ts';

/** Read throughput of a good drive in 2025. */
const bytesPerSecond = 3e9;

const asked = {
  row: `Ticket ${askedTicket}`,
  sum: 'The sum of all prices',
  where: `Price and buyer of the tickets for ${askedCity}`,
  insert: 'A new ticket',
};

/**
 * Describes the query's cost in the drawn table and the whole table, and compares it with the other layout.
 */
export function sentence(state: State, values: readonly Value[]): string {
  const { layout, query, rows } = state;
  const other = layout === 'rows' ? 'columns' : 'rows';
  const { blocks, share } = touchedBy(values);
  const [count, did] = [blocks.length, query === 'insert' ? 'written' : 'read'];
  const drawn = `${asked[query]}, stored by ${layout}: ${count} ${count === 1 ? 'block is' : 'blocks are'} ${did}`;
  const others = touchedBy(valuesOf({ ...state, layout: other })).blocks.length;
  const what = query === 'insert' ? 'new' : 'needed';
  const use =
    share === 1
      ? `everything in ${count === 1 ? 'it' : 'them'} is ${what}`
      : `${percent(share)} of what is in ${count === 1 ? 'it' : 'them'} is ${what}`;
  if (query === 'row' || query === 'insert')
    return `${drawn}, and ${use}. Stored by ${other}, it would be ${others}.`;
  const [here, there] = [bytesFor(layout, state), bytesFor(other, state)];
  return `${drawn}, and ${use}. With ${rounded(rows)} tickets, that makes ${bytes(here)}, or ${duration(here / bytesPerSecond, 2)} for a drive that reads 3 GB/s; stored by ${other}, it would be ${bytes(there)}.`;
}
