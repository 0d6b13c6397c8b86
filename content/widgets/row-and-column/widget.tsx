import { plural } from 'lockstep/figures/parts/plural.ts';
import { BarTable } from 'lockstep/figures/parts/bar-table.tsx';
import { bytes, exact, percent, rounded } from 'lockstep/figures/parts/quantity.ts';
import { Readouts, FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import {
  dictionaryBits,
  queryBytes,
  encodeColumn,
  distinctValues,
  knobs,
  expectedRuns,
  touchedBlocks,
  layOutValues,
  type State,
} from './model.ts';
import { DiskBlocks, TicketTable } from './diagram.tsx';
import { columns, type Column } from './tickets.ts';
import { summarise } from './summary.ts';
import './widget.css';

const layouts = [
  ['rows', 'row by row'],
  ['columns', 'column by column'],
] as const;
const queries = [
  ['row', 'one ticket'],
  ['sum', 'the sum of all prices'],
  ['where', 'price and buyer, where city = Oslo'],
  ['insert', 'insert a ticket'],
] as const;
const codings = [
  ['none', 'none'],
  ['dictionary', 'dictionary'],
  ['runs', 'run-length'],
  ['shortest', 'best for each column'],
] as const;
const sorts = [
  ['day', 'day of sale'],
  ['city', 'city, then day'],
] as const;

/** Row and column storage of one table: which blocks a query reads, and how well a column compresses. */
export function RowAndColumn(props: Start<typeof knobs>) {
  const widget = useWidget('row-and-column', knobs, props);
  const { state, bind, set } = widget;
  const values = layOutValues(state);
  const { blocks, share } = touchedBlocks(values);
  return (
    <WidgetFrame of={widget}>
      <Choice label="Layout" options={layouts} value={state.layout} onChange={(layout) => set({ layout })} />
      <Choice label="Query" options={queries} value={state.query} onChange={(query) => set({ query })} />
      <div>
        <TicketTable state={state} values={values} />
        <DiskBlocks state={state} values={values} />
      </div>
      <FigureSummary>{summarise(state, values)}</FigureSummary>
      <Knobs>
        <Knob of={bind('rows')} label="Tickets in the table" print={rounded} />
      </Knobs>
      <Readouts
        values={[
          [
            state.query === 'insert' ? 'blocks written in the diagram' : 'blocks read in the diagram',
            blocks.length,
          ],
          [
            state.query === 'insert' ? 'share of that data that is new' : 'share of that data that is needed',
            percent(share),
          ],
          [`row store, ${rounded(state.rows)} tickets`, bytes(queryBytes('rows', state))],
          ['column store', bytes(queryBytes('columns', state))],
        ]}
      />
      {state.layout === 'columns' && (
        <>
          <Choice
            label="Compression"
            options={codings}
            value={state.coding}
            onChange={(coding) => set({ coding })}
          />
          <Choice label="Sorted by" options={sorts} value={state.sort} onChange={(sort) => set({ sort })} />
          <ColumnSizes state={state} />
        </>
      )}
    </WidgetFrame>
  );
}

/** The encoding and size of each column of the whole table. */
function ColumnSizes({ state }: { state: State }) {
  const plain = encodeColumn('price', { ...state, coding: 'none' }).bytes;
  const sizes = columns.map((column) => ({ column, ...encodeColumn(column, state) }));
  const max = Math.max(plain, ...sizes.map((size) => size.bytes));
  return (
    <div>
      <BarTable
        caption={`Column sizes for ${rounded(state.rows)} tickets`}
        heads={['column', 'distinct values', 'stored as', 'size']}
        rows={sizes.map(({ column, coding, bytes: size }) => ({
          name: column,
          cells: [
            exact(distinctValues(column, state.rows)),
            encodingLabels[coding](column, state),
            bytes(size),
          ],
          bars: [size > plain ? oversizedBar(size / max) : { share: size / max, hue: 'own' }],
        }))}
      />
      {max > plain && <p class="figure-key">Hatched: larger than without compression.</p>}
    </div>
  );
}

const oversizedBar = (share: number) => ({ share, hue: 'other', look: 'hatched' }) as const;

const encodingLabels = {
  none: () => '8 bytes each',
  dictionary(column: Column, { rows }: State) {
    const bits = dictionaryBits(column, rows);
    return `${plural(bits, 'bit')} each`;
  },
  runs: (column: Column, state: State) => `${rounded(expectedRuns(column, state), 3)} runs`,
};
