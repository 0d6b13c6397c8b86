import type { StateOf } from '../../../src/figures/parts/fragment.ts';
import { choiceKnob, decades, numberKnob } from '../../../src/figures/parts/knobs.ts';
import { columns, newTicket, ticketsBy, type Column, type Sort } from './tickets.ts';

export const knobs = {
  layout: choiceKnob('rows', ['rows', 'columns']),
  query: choiceKnob('sum', ['row', 'sum', 'where', 'insert']),
  /** The number of tickets in the table. Only 15 are drawn. */
  rows: numberKnob(200_000_000, decades(1000, 1e9)),
  /** The encoding of each column in a column store. */
  coding: choiceKnob('none', ['none', 'dictionary', 'runs', 'shortest']),
  sort: choiceKnob<Sort>('day', ['day', 'city']),
};
export type State = StateOf<typeof knobs>;
export type Layout = State['layout'];

/** Values per drawn block: one row, or half a column. */
export const blockSize = columns.length;

/** The index of the disk block that contains a value. */
export const blockOf = (layout: Layout, row: number, column: number): number =>
  layout === 'rows' ? row : column * 2 + Math.floor(row / blockSize);

export const askedTicket = '7';
export const askedCity = 'Oslo';

/** Whether the query must read or write the value in this row and column. */
export function isWanted(
  { query, sort }: Pick<State, 'query' | 'sort'>,
  row: number,
  column: Column,
): boolean {
  const ticket = ticketsBy(sort)[row];
  if (query === 'insert') return row === newTicket;
  if (!ticket || row === newTicket) return false;
  if (query === 'row') return ticket.ticket === askedTicket;
  if (query === 'sum') return column === 'price';
  // If the table is sorted by city, a binary search finds the rows. Otherwise the whole city column is
  // scanned.
  if (column === 'city' && sort !== 'city') return true;
  return ['city', 'price', 'buyer'].includes(column) && ticket.city === askedCity;
}

/**
 * One drawn value. `use` says whether the query needs it, reads it only because it shares a block, or skips
 * it.
 */
export interface Value {
  row: number;
  column: Column;
  block: number;
  exists: boolean;
  use: 'wanted' | 'along' | 'none';
}

/** All drawn values in row order. A block is read in full if any of its values is needed. */
export function valuesOf(state: Omit<State, 'rows' | 'coding'>): readonly Value[] {
  const rows = Array.from({ length: newTicket + 1 }, (_, row) => row);
  const all = rows.flatMap((row) =>
    columns.map((column, index) => ({ row, column, block: blockOf(state.layout, row, index) })),
  );
  const touched = new Set(
    all.filter(({ row, column }) => isWanted(state, row, column)).map(({ block }) => block),
  );
  return all.map((value): Value => {
    const wanted = isWanted(state, value.row, value.column);
    const exists = value.row !== newTicket || state.query === 'insert';
    return {
      ...value,
      exists,
      use: wanted ? 'wanted' : touched.has(value.block) && exists ? 'along' : 'none',
    };
  });
}

/** Groups the values by block, in disk order. */
export const blocksOf = (values: readonly Value[]): readonly (readonly Value[])[] =>
  Array.from({ length: values.length / blockSize }, (_, block) =>
    values.filter((value) => value.block === block),
  );

/** The blocks that a query reads or writes, and the share of their values that it needs. */
export function touchedBy(values: readonly Value[]): { blocks: readonly number[]; share: number } {
  const met = values.filter(({ use }) => use !== 'none');
  const wanted = met.filter(({ use }) => use === 'wanted').length;
  return {
    blocks: [...new Set(met.map(({ block }) => block))].sort((a, b) => a - b),
    share: wanted / met.length,
  };
}

const bytesOfValue = 8;
/** A run is a value and a repeat count. */
const bytesOfRun = 10;
/** The unit of disk I/O, in bytes. */
const bytesOfBlock = 8000;

const days = 365;
const cities = 50;

/** The number of distinct values in a column of `rows` tickets. */
export function distinctIn(column: Column, rows: number): number {
  const most = { ticket: rows, day: days, city: cities, seat: 500, price: 16, paid: 3, buyer: rows, used: 2 };
  return Math.min(rows, most[column]);
}

/** The expected number of runs of equal values: few in a sorted column, and nearly one per row otherwise. */
export function runsIn(column: Column, { rows, sort }: Pick<State, 'rows' | 'sort'>): number {
  const distinct = distinctIn(column, rows);
  if (column === sort) return distinct;
  if (column === 'day') return Math.min(rows, cities * days * (1 - (1 - 1 / days) ** (rows / cities)));
  return 1 + (rows - 1) * (1 - 1 / distinct);
}

export type Coding = 'none' | 'dictionary' | 'runs';

/** A column's encoding and its size in bytes. */
export interface Written {
  coding: Coding;
  bytes: number;
}

/** Bits per dictionary code. */
export const bitsIn = (column: Column, rows: number): number =>
  Math.ceil(Math.log2(distinctIn(column, rows)));

function bytesAs(coding: Coding, column: Column, state: Pick<State, 'rows' | 'sort'>): number {
  const { rows } = state;
  if (coding === 'none') return rows * bytesOfValue;
  if (coding === 'runs') return runsIn(column, state) * bytesOfRun;
  return Math.ceil((rows * bitsIn(column, rows)) / 8) + distinctIn(column, rows) * bytesOfValue;
}

/** Encodes one column of the whole table. */
export function columnOf(column: Column, state: Pick<State, 'rows' | 'sort' | 'coding'>): Written {
  const as = (coding: Coding): Written => ({ coding, bytes: bytesAs(coding, column, state) });
  if (state.coding !== 'shortest') return as(state.coding);
  return (['none', 'dictionary', 'runs'] as const)
    .map(as)
    .reduce((best, other) => (other.bytes < best.bytes ? other : best));
}

const inBlocks = (bytes: number): number => Math.ceil(bytes / bytesOfBlock) * bytesOfBlock;

/**
 * Bytes that the query reads or writes in the whole table, rounded up to blocks. Assumes an index for single
 * rows and, if the table is sorted by city, for the start of each city.
 */
export function bytesFor(layout: Layout, state: Omit<State, 'layout'>): number {
  const isSingle = state.query === 'row' || state.query === 'insert';
  // If sorted by city, a city's rows are contiguous in the table and in each column. Otherwise every block
  // has some.
  const share = state.query === 'where' && state.sort === 'city' ? 1 / cities : 1;
  if (layout === 'rows')
    return isSingle ? bytesOfBlock : inBlocks(state.rows * columns.length * bytesOfValue * share);
  if (isSingle) return columns.length * bytesOfBlock;
  const size = (column: Column) => columnOf(column, state).bytes;
  if (state.query === 'sum') return inBlocks(size('price'));
  return (['city', 'price', 'buyer'] as const).reduce(
    (sum, column) => sum + inBlocks(size(column) * share),
    0,
  );
}
