/** The parts of a sentence about steps, with the labels and the clock of one story. */
import type { StoryValue } from '../../../model/handler-findings.ts';
import type { Step } from '../../trail.ts';
import { formatStoryTime, type ValuePrinter } from '../readable.ts';
import { itemsWritten, type ItemAccess } from '../write-index.ts';

const maxCodeLength = 100;
const maxColumns = 3;
const maxColumnLength = 50;
const maxListed = 3;

export class Phrases {
  readonly #printer: ValuePrinter;
  readonly #labelOf: (step: Step) => string;

  constructor(printer: ValuePrinter, labelOf: (step: Step) => string) {
    this.#printer = printer;
    this.#labelOf = labelOf;
  }

  /** Such as "`hold` (A)" or "the `queue` job (B)". */
  actor(step: Step): string {
    const name = step.handler ?? step.causes[0]?.name;
    if (name === undefined) return code(step.component ?? '');
    const role = step.attempt?.role ?? 'service';
    const noun = role === 'service' ? code(name) : `the ${code(name)} ${role}`;
    return `${noun} (${this.#labelOf(step)})`;
  }

  /** Such as " in line 7", or nothing. */
  inLine({ line }: Step): string {
    return line === undefined ? '' : ` in line ${line}`;
  }

  call(step: Step): string {
    return step.call ? code(step.call) + this.inLine(step) : 'a signed URL';
  }

  /** What a call does, such as "gets `false` from `db.seats.insert(…)` in line 7". */
  outcome(step: Step): string {
    const writes = itemsWritten(step);
    const [write] = writes;
    if (writes.length > 1)
      return `writes ${this.list(writes.map((each) => this.item(each)))}${this.inLine(step)}`;
    if (write) return this.write(write);
    if (!step.result) return `calls ${this.callWithArguments(step)}`;
    return `gets ${this.value(step.result.value)} from ${this.callWithArguments(step)}`;
  }

  callWithArguments(step: Step): string {
    const call = this.#printer.call(step);
    return call ? code(call) + this.inLine(step) : this.call(step);
  }

  value(value: unknown): string {
    return code(this.#printer.print(value));
  }

  item(access: ItemAccess): string {
    const name = code(this.#printer.row(access, false).name);
    if (access.table !== undefined) return `the row ${name}`;
    return access.step.callee === 'cache' ? `the cache entry ${name}` : `the object ${name}`;
  }

  /** Such as "deletes the row `seats 4` in line 7". */
  write(write: ItemAccess, item = this.item(write)): string {
    const { before, after } = this.#printer.row(write, true);
    const place = this.inLine(statementOf(write));
    if (!after) return `deletes ${item}${place}`;
    const changed = Object.keys(after).filter((column) => before?.[column] !== after[column]);
    const all = changed.map((column) => describeColumn(column, before, after));
    const values = all.filter(({ length }) => length <= maxColumnLength).slice(0, maxColumns);
    if (values.length === 0) return `writes ${item}${place}`;
    return `${before ? 'changes' : 'creates'} ${item}${place} (${code(values.join(', '))})`;
  }

  timeBetween(earlier: Step, later: Step): string {
    return formatStoryTime(Math.max(1, later.at - earlier.at));
  }

  list(phrases: readonly string[]): string {
    const distinct = [...new Set(phrases)];
    const shown = distinct.slice(0, maxListed);
    const last = distinct.length > maxListed ? `${distinct.length - maxListed} more` : shown.pop();
    return [shown.join(', '), last].filter(Boolean).join(' and ');
  }

  /** Joins clauses as sentences, and leaves out those that do not apply. */
  sentences(...clauses: (string | false | undefined)[]): string {
    const given = clauses.flatMap((clause) => clause || []);
    return given.map((clause) => `${clause.charAt(0).toUpperCase()}${clause.slice(1)}.`).join(' ');
  }
}

/** A backtick or a line break in a learner's data must not end the code. */
function code(text: string): string {
  const short = text.length > maxCodeLength ? `${text.slice(0, maxCodeLength)}…` : text;
  return `\`${short.replaceAll('`', 'ˋ').replaceAll('\n', ' ')}\``;
}

function describeColumn(column: string, before: StoryValue | undefined, after: StoryValue): string {
  const name = column === 'value' ? '' : `${column}: `;
  const old = before && Object.hasOwn(before, column) ? `${before[column]} → ` : '';
  return `${name}${old}${after[column]}`;
}

/** A transaction writes when it commits. This is the statement behind the write, if only one line can be meant. */
function statementOf({ step, table }: ItemAccess): Step {
  if (!step.call?.endsWith('.transaction')) return step;
  const isWriteToTable = ({ call = '', order }: Step): boolean =>
    order < step.order && call.startsWith(`tx.${table}.`) && !/\.(get|query)$/.test(call);
  const [first = step, ...others] = step.attempt?.calls.filter(isWriteToTable) ?? [];
  return others.every(({ line }) => line === first.line) ? first : step;
}
