import type { ComponentChild as Child } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { InlineCode } from '../../ui/inline-code.tsx';
import { columnTypes, findTableProblems, tableLimits } from '../../../lab/model/tables.ts';
import type { ColumnType, TableDefinition as Table, Tables } from '../../../lab/model/tables.ts';
import { IconButton } from '../editor/controls.tsx';
import type { Editing } from '../editor/editing.ts';
import { updateComponent } from '../editor/sheet/edit.ts';
import { nameProblem, renameColumn, renameKey } from './table-edits.ts';

const newTable: Table = { columns: { id: 'string' }, partitionKey: ['id'], sortKey: [], indexes: [] };

/** The tables of a database, in its settings. */
export function TableEditor({
  editing: { design, sheet, isEditable, apply },
  id,
}: {
  editing: Editing;
  id: string;
}) {
  const root = useRef<HTMLFieldSetElement>(null);
  const [added, setAdded] = useState(0);
  const next = '.table:last-of-type [aria-label="New column"]';
  useEffect(() => (added ? root.current?.querySelector<HTMLElement>(next)?.focus() : undefined), [added]);
  const database = design.parts[id];
  if (database?.kind !== 'database') return null;
  const { tables = {}, shards } = database;
  const save = (changed: Tables) => apply({ parts: updateComponent(sheet.parts, id, { tables: changed }) });
  const add = (name: string) => save({ ...tables, [name]: newTable }) && setAdded(added + 1);
  return (
    <fieldset class="tables" ref={root} aria-label="Tables" disabled={!isEditable}>
      {Object.entries(tables).map(([name, table], index) => (
        <fieldset key={index} class="table" aria-label={`Table ${name}`}>
          {nameRow('table', name, tables, (to) => save(renameKey(tables, name, to)))}
          {tableFields(table, (change) => save({ ...tables, [name]: { ...table, ...change } }))}
          <p class="de-warning" role="status">
            <InlineCode text={findTableProblems({ [name]: table }, shards).join(' ')} />
          </p>
        </fieldset>
      ))}
      {Object.keys(tables).length < tableLimits.tables && nameRow('table', '', tables, (to) => to && add(to))}
    </fieldset>
  );
}

function tableFields(table: Table, set: (change: Partial<Table>) => void) {
  const { columns, partitionKey, sortKey, indexes } = table;
  const names = Object.keys(columns);
  const free = names.filter((name) => ![...partitionKey, ...sortKey].includes(name));
  const setType = (name: string, type: string) =>
    set({ columns: { ...columns, [name]: type as ColumnType } });
  const indexRow = (index: Table['indexes'][number], at: number) => {
    const change = (list: string[], unique = index.unique): void =>
      set({ indexes: indexes.toSpliced(at, 1, ...(list.length > 0 ? [{ columns: list, unique }] : [])) });
    const unique = at < indexes.length && (
      <label>
        <input type="checkbox" checked={index.unique} onChange={() => change(index.columns, !index.unique)} />
        unique
      </label>
    );
    return keyRow(unique ? `index ${String(at + 1)}` : 'new index', index.columns, names, change, unique);
  };
  return [
    Object.entries(columns).map(([name, type]) => {
      const types = select(`Type of ${name}`, type, columnTypes, (chosen) => setType(name, chosen));
      return nameRow('column', name, columns, (to) => set(renameColumn(table, name, to)), types);
    }),
    nameRow('column', '', columns, (name) => name && setType(name, 'string')),
    keyRow('partition key', partitionKey, free, (list) => set({ partitionKey: list })),
    keyRow('sort key', sortKey, free, (list) => set({ sortKey: list })),
    [...indexes, { columns: [], unique: false }].slice(0, tableLimits.indexes).map(indexRow),
  ];
}

/** Renames, or removes by calling `onName` without a name. If `name` is empty, the field adds one. */
function nameRow(what: string, name: string, taken: object, onName: (to?: string) => unknown, type?: Child) {
  const commit = ({ currentTarget: field }: { currentTarget: HTMLInputElement }): void => {
    const typed = field.value.trim() || name;
    field.setCustomValidity(typed === name ? '' : nameProblem(typed, taken));
    if (!field.reportValidity()) return;
    field.value = name;
    if (typed !== name) onName(typed);
  };
  return (
    <div class={name ? 'table-row' : 'table-row is-new'}>
      <input
        // It is not controlled, so that a run that ends during typing does not reset it.
        ref={(field) => {
          if (field && field.dataset.name !== name) field.value = field.dataset.name = name;
        }}
        type="text"
        aria-label={name ? `Name of the ${what} ${name}` : `New ${what}`}
        placeholder={name || `+ New ${what}: type its name, then Enter`}
        autocapitalize="off"
        spellcheck={false}
        onChange={commit}
      />
      {type}
      {name && <IconButton icon="remove" label={`Remove the ${what} ${name}`} onPress={() => onName()} />}
    </div>
  );
}

/** The columns of a key or an index, in order: a select for each, and one more to add a column. */
function keyRow(label: string, chosen: string[], all: string[], set: (list: string[]) => void, end?: Child) {
  const others = all.filter((name) => !chosen.includes(name));
  const selects = [...chosen, ...(others.length > 0 ? [''] : [])].slice(0, 4).map((name, at) => {
    const change = (to: string): void => set(chosen.toSpliced(at, 1, to).filter(Boolean));
    return select(`${label}, column ${String(at + 1)}`, name, [...new Set(['', name, ...others])], change);
  });
  return (
    <div class="table-key">
      <span>{label}</span> <div>{[selects, end]}</div>
    </div>
  );
}

const select = (label: string, value: string, options: readonly string[], set: (to: string) => void) => (
  <select aria-label={label} data-value={value} value={value} onChange={(e) => set(e.currentTarget.value)}>
    {options.map((option) => (
      <option key={option} value={option}>
        {option.replace('?', ' or null') || (value ? '(remove)' : '+')}
      </option>
    ))}
  </select>
);
