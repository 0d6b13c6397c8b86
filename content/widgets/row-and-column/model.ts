import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { choiceKnob, decades, numberKnob } from 'lockstep/figures/parts/knobs.ts';
import { columns, newTicketIndex, ticketsBy, type Column, type SortOrder } from './tickets.ts';

export const knobs = {
  layout: choiceKnob('rows', ['rows', 'columns']),
  query: choiceKnob('sum', ['row', 'sum', 'where', 'insert']),
  /** The number of tickets in the table. Only 15 are drawn. */
  rows: numberKnob(200_000_000, decades(1000, 1e9)),
  /** The encoding of each column in a column store. */
  coding: choiceKnob('none', ['none', 'dictionary', 'runs', 'shortest']),
  sort: choiceKnob<SortOrder>('day', ['day', 'city']),
};
export type State = StateOf<typeof knobs>;
type Layout = State['layout'];

/** Values per drawn block: one row, or half a column. */
const blockSize = columns.length;

/** The index of the disk block that contains a value. */
const blockIndex = (layout: Layout, row: number, column: number): number =>
  layout === 'rows' ? row : column * 2 + Math.floor(row / blockSize);

export const queriedTicket = '7';
export const queriedCity = 'Oslo';

/** Whether the query must read or write the value in this row and column. */
function isNeeded({ query, sort }: Pick<State, 'query' | 'sort'>, row: number, column: Column): boolean {
  const ticket = ticketsBy(sort)[row];
  if (query === 'insert') return row === newTicketIndex;
  if (!ticket || row === newTicketIndex) return false;
  if (query === 'row') return ticket.ticket === queriedTicket;
  if (query === 'sum') return column === 'price';
  // If the table is sorted by city, a binary search finds the rows. Otherwise the whole city column is
  // scanned.
  if (column === 'city' && sort !== 'city') return true;
  return ['city', 'price', 'buyer'].includes(column) && ticket.city === queriedCity;
}

/**
 * One drawn value. `use` says whether the query needs it, reads it only because it shares a block, or skips
 * it.
 */
export interface StoredValue {
  row: number;
  column: Column;
  block: number;
  exists: boolean;
  use: 'needed' | 'incidental' | 'none';
}

/** All drawn values in row order. A block is read in full if any of its values is needed. */
export function layOutValues(state: Omit<State, 'rows' | 'coding'>): readonly StoredValue[] {
  const rows = Array.from({ length: newTicketIndex + 1 }, (_, row) => row);
  const all = rows.flatMap((row) =>
    columns.map((column, index) => ({ row, column, block: blockIndex(state.layout, row, index) })),
  );
  const touched = new Set(
    all.filter(({ row, column }) => isNeeded(state, row, column)).map(({ block }) => block),
  );
  return all.map((value): StoredValue => {
    const needed = isNeeded(state, value.row, value.column);
    const exists = value.row !== newTicketIndex || state.query === 'insert';
    return {
      ...value,
      exists,
      use: needed ? 'needed' : touched.has(value.block) && exists ? 'incidental' : 'none',
    };
  });
}

/** Groups the values by block, in disk order. */
export const groupByBlock = (values: readonly StoredValue[]): readonly (readonly StoredValue[])[] =>
  Array.from({ length: values.length / blockSize }, (_, block) =>
    values.filter((value) => value.block === block),
  );

/** The blocks that a query reads or writes, and the share of their values that it needs. */
export function touchedBlocks(values: readonly StoredValue[]): { blocks: readonly number[]; share: number } {
  const touched = values.filter(({ use }) => use !== 'none');
  const needed = touched.filter(({ use }) => use === 'needed').length;
  return {
    blocks: [...new Set(touched.map(({ block }) => block))].sort((a, b) => a - b),
    share: needed / touched.length,
  };
}

const bytesPerValue = 8;
/** A run is a value and a repeat count. */
const bytesPerRun = 10;
/** The unit of disk I/O, in bytes. */
const bytesPerBlock = 8000;

const days = 365;
const cities = 50;

/** The number of distinct values in a column of `rows` tickets. */
export function distinctValues(column: Column, rows: number): number {
  const cardinality = {
    ticket: rows,
    day: days,
    city: cities,
    seat: 500,
    price: 16,
    paid: 3,
    buyer: rows,
    used: 2,
  };
  return Math.min(rows, cardinality[column]);
}

/** The expected number of runs of equal values: few in a sorted column, and nearly one per row otherwise. */
export function expectedRuns(column: Column, { rows, sort }: Pick<State, 'rows' | 'sort'>): number {
  const distinct = distinctValues(column, rows);
  if (column === sort) return distinct;
  if (column === 'day') return Math.min(rows, cities * days * (1 - (1 - 1 / days) ** (rows / cities)));
  return 1 + (rows - 1) * (1 - 1 / distinct);
}

type Encoding = 'none' | 'dictionary' | 'runs';

/** A column's encoding and its size in bytes. */
interface EncodedColumn {
  coding: Encoding;
  bytes: number;
}

/** Bits per dictionary code. */
export const dictionaryBits = (column: Column, rows: number): number =>
  Math.ceil(Math.log2(distinctValues(column, rows)));

function encodedSize(coding: Encoding, column: Column, state: Pick<State, 'rows' | 'sort'>): number {
  const { rows } = state;
  if (coding === 'none') return rows * bytesPerValue;
  if (coding === 'runs') return expectedRuns(column, state) * bytesPerRun;
  return Math.ceil((rows * dictionaryBits(column, rows)) / 8) + distinctValues(column, rows) * bytesPerValue;
}

/** Encodes one column of the whole table. */
export function encodeColumn(column: Column, state: Pick<State, 'rows' | 'sort' | 'coding'>): EncodedColumn {
  const encode = (coding: Encoding): EncodedColumn => ({ coding, bytes: encodedSize(coding, column, state) });
  if (state.coding !== 'shortest') return encode(state.coding);
  return (['none', 'dictionary', 'runs'] as const)
    .map(encode)
    .reduce((best, other) => (other.bytes < best.bytes ? other : best));
}

const roundUpToBlocks = (bytes: number): number => Math.ceil(bytes / bytesPerBlock) * bytesPerBlock;

/**
 * Bytes that the query reads or writes in the whole table, rounded up to blocks. Assumes an index for single
 * rows and, if the table is sorted by city, for the start of each city.
 */
export function queryBytes(layout: Layout, state: Omit<State, 'layout'>): number {
  const isSingle = state.query === 'row' || state.query === 'insert';
  // If sorted by city, a city's rows are contiguous in the table and in each column. Otherwise every block
  // has some.
  const share = state.query === 'where' && state.sort === 'city' ? 1 / cities : 1;
  if (layout === 'rows')
    return isSingle ? bytesPerBlock : roundUpToBlocks(state.rows * columns.length * bytesPerValue * share);
  if (isSingle) return columns.length * bytesPerBlock;
  const size = (column: Column) => encodeColumn(column, state).bytes;
  if (state.query === 'sum') return roundUpToBlocks(size('price'));
  return (['city', 'price', 'buyer'] as const).reduce(
    (sum, column) => sum + roundUpToBlocks(size(column) * share),
    0,
  );
}
