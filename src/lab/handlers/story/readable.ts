/** The values in a story as short texts. */
import { print } from '../../../kit/print.ts';
import type { StoryRow, StoryValue } from '../../model/handler-findings.ts';
import type { Access, TrailStep } from '../trail.ts';
import { areEqual } from '../values.ts';

const dayMs = 86_400_000;
/** A number this close to the time of a story is taken to be a time. */
const timeRangeMs = 3_650 * dayMs;
const traceLimits = { text: 32, items: 4, rows: 1, fields: 6, depth: 3, columns: 4 };
/** The history of an item has more room than a trace. */
export const wideLimits = { text: 60, items: 10, rows: 3, fields: 12, depth: 4, columns: Infinity };
const uuid = /\b([\da-f]{4})[\da-f]{4}(?:-[\da-f]{4}){3}-[\da-f]{12}\b/g;

const units = [
  { name: 'days', ms: dayMs, from: 2 * dayMs },
  { name: 'h', ms: 3_600_000, from: 7_200_000 },
  { name: 'min', ms: 60_000, from: 120_000 },
];

/** A time on the clock of a story, such as `120 ms`, `3.12 s` or `30 days`. `decimals` apply from minutes on. */
export function formatStoryTime(ms: number, decimals = 0): string {
  const size = Math.abs(ms);
  const unit = units.find(({ from }) => size >= from);
  if (unit) return `${Math.round((ms / unit.ms) * 10 ** decimals) / 10 ** decimals} ${unit.name}`;
  return size < 1_000 ? `${Math.round(ms)} ms` : `${(ms / 1_000).toFixed(2)} s`;
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Prints values with their times on the clock of one story. */
export class ValuePrinter {
  readonly #limits: typeof traceLimits;
  readonly #origin: number;
  readonly #formatTime: (time: number) => string;

  constructor(
    origin: number,
    formatTime = (time: number): string => `at ${formatStoryTime(time - origin)}`,
    limits = traceLimits,
  ) {
    this.#limits = limits;
    this.#formatTime = formatTime;
    this.#origin = origin;
  }

  print(value: unknown, depth = 0): string {
    if (typeof value === 'string') return print(this.#shorten(value));
    if (typeof value === 'number') return this.#number(value);
    if (typeof value !== 'object' || value === null) return print(value);
    if (depth === this.#limits.depth) return Array.isArray(value) ? '[…]' : '{…}';
    if (Array.isArray(value)) {
      // Rows are long, and a step lists the ones that matter.
      const shown = value.slice(0, value.some(isObject) ? this.#limits.rows : this.#limits.items);
      const items = shown.map((item) => this.print(item, depth + 1));
      return `[${withRest(items, value.length)}]`;
    }
    const entries = Object.entries(value);
    const shown = entries.slice(0, this.#limits.fields);
    const fields = shown.map(([name, inner]) => `${this.#shorten(name)}: ${this.print(inner, depth + 1)}`);
    return fields.length === 0 ? '{}' : `{ ${withRest(fields, entries.length)} }`;
  }

  /** Such as `db.seats.get({ seat: 4 })`. */
  call({ call, args = [] }: TrailStep): string | undefined {
    const given = args.slice(0, args.findLastIndex((arg) => arg !== undefined) + 1);
    return call && `${call}(${given.map((arg) => this.print(arg)).join(', ')})`;
  }

  /** Such as `seats A1, 4`. */
  name({ table, key }: Pick<Access, 'table' | 'key'>): string {
    const keyParts = isObject(key) ? Object.values(key) : [key];
    const keyTexts = keyParts.map((part) =>
      typeof part === 'string' ? this.#shorten(part) : this.print(part),
    );
    return [table, keyTexts.join(', ')].filter(Boolean).join(' ');
  }

  /** Leaves out the key, which is in the name. Of many columns, those that changed come first. */
  row({ table, key, before, after }: Access, isWrite: boolean): StoryRow {
    const name = this.name({ table, key });
    const keyColumns = isObject(key) ? Object.keys(key) : [];
    const old = toColumns(before);
    const next = toColumns(after);
    const hasChanged = (column: string): boolean =>
      JSON.stringify(old?.[column]) !== JSON.stringify(next?.[column]);
    const all = Object.keys({ ...old, ...next }).filter((column) => !keyColumns.includes(column));
    const ranked = [...all.filter(hasChanged), ...all.filter((column) => !hasChanged(column))];
    const columns = all.filter((column) => ranked.indexOf(column) < this.#limits.columns);
    const describe = (values: typeof old, others: typeof old): StoryValue | undefined => {
      if (!values) return undefined;
      const present = columns.filter((column) => Object.hasOwn(values, column));
      return Object.fromEntries(
        present.map((column) => [column, this.#contrast(values[column], others?.[column])]),
      );
    };
    return { name, before: describe(old, next), after: describe(next, old), isWrite };
  }

  /** Prints a value. If its short form hides how it differs from `other`, it prints the part that differs. */
  #contrast(value: unknown, other: unknown): string {
    const text = this.print(value, 1);
    if (text !== this.print(other, 1) || areEqual(value, other)) return text;
    if (typeof value === 'string' && typeof other === 'string') {
      let start = 0;
      while (value[start] === other[start]) start += 1;
      return print(`…${value.slice(start, start + this.#limits.text)}…`);
    }
    if (typeof value !== 'object') return print(value);
    const own = value as Record<string, unknown>;
    const others = other as Record<string, unknown>;
    const field = Object.keys(own).find((name) => !areEqual(own[name], others[name]));
    return field === undefined
      ? text
      : `{ … ${this.#shorten(field)}: ${this.#contrast(own[field], others[field])} }`;
  }

  /** Keys and IDs tend to differ at one end, so both ends are kept. */
  #shorten(text: string): string {
    const short = text.replace(uuid, '$1…');
    const maxLength = this.#limits.text;
    return short.length > maxLength ? `${short.slice(0, maxLength - 12)}…${short.slice(-8)}` : short;
  }

  #number(value: number): string {
    if (value === Number.MAX_SAFE_INTEGER) return 'MAX_SAFE_INTEGER';
    const sinceOrigin = value - this.#origin;
    return Math.abs(sinceOrigin) < timeRangeMs ? `‹${this.#formatTime(value)}›` : print(value);
  }
}

function toColumns(value: unknown): Record<string, unknown> | undefined {
  if (value === undefined) return undefined;
  return isObject(value) ? value : { value };
}

function withRest(shown: readonly string[], total: number): string {
  return (total > shown.length ? [...shown, `… ${total - shown.length} more`] : shown).join(', ');
}
