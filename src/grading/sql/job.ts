import type { Statement } from './statements.ts';

/** A script to run on a new database, at build time or in the page. */
export interface SqlJob {
  /** The scripts that create the lesson's data. */
  setup: string[];
  text: string;
  goal?: SqlGoal | undefined;
  /** Run `text` on the database that the previous job left. */
  continues?: boolean;
  /** Only judge `text`, which saves starting one database. */
  skipsOutput?: boolean;
}

export interface SqlGoal {
  checks: SqlCheck[];
  solution: string;
  /** The last statement of each check must read fewer pages. */
  pages?: number | undefined;
  /** The tables whose rows the text must not change. With `pages`, the default is all of them. */
  keeps?: string[] | undefined;
  /** The goal is about the form of a result: only the last statement counts, with exactly the solution's columns. */
  isExact?: boolean;
  /** How each check goes with the solution. Without it, the solution runs first. */
  expected?: CheckRun[] | undefined;
}

export interface SqlCheck {
  /** Runs on a database of its own. `content/guide/lesson-reference.md` describes `:script`, `:result` and `:query`. */
  text: string;
  /** Completes the sentence “Checked …”, or is empty. */
  situation: string;
}

/** What happened in one check of a script. */
export interface CheckRun {
  /** The first error of the statements before `:script`. */
  dataError?: SqlError | undefined;
  /** The script's own errors. */
  errors: SqlError[];
  isUncommitted: boolean;
  changedTables: string[];
  changedSchema: string[];
  /** One for each statement after `:script`. */
  steps: StatementOutcome[];
  pages?: number | undefined;
}

export interface StatementOutcome extends Pick<
  StatementResult,
  'tag' | 'columns' | 'rows' | 'rowCount' | 'error'
> {
  isOrdered: boolean;
}

export type SqlRow = (string | null)[];

export interface SqlError {
  /** The SQLSTATE, such as `23505`. */
  code: string;
  message: string;
  /** PostgreSQL's `DETAIL` and `HINT` lines. */
  notes: string[];
  /** Where in the script PostgreSQL found the error, or else where the statement starts. */
  offset: number;
}

/** Whether the SQL itself is wrong, with a syntax error or an unknown name. 42501 is a missing privilege. */
export const isMistake = ({ code }: SqlError): boolean => code.startsWith('42') && code !== '42501';

export interface StatementResult extends Statement {
  /** The command tag, such as `UPDATE 1`. */
  tag: string;
  columns?: { name: string; isNumeric: boolean }[];
  /** The first rows, in PostgreSQL's text format. */
  rows: SqlRow[];
  rowCount: number;
  notices: string[];
  error?: SqlError;
}

export interface SqlRun {
  /** The first error of each setup script. */
  setupErrors: (SqlError | null)[];
  results: StatementResult[];
  isInTransaction: boolean;
  verdict?: GoalVerdict;
  /** The goal's `expected`, if the job had none. */
  expected?: CheckRun[];
}

export interface GoalVerdict {
  isMet: boolean;
  /** The number of pages read, or why the goal is not met. */
  reason: string;
  /** A syntax error or an unknown name in the script, which alone does not decide the verdict. */
  mistake?: SqlError | undefined;
}

/** A message from the Worker to the page. */
export type SqlEvent = { type: 'ready' } | { type: 'ran'; run: SqlRun } | { type: 'failed'; reason: string };

/** What a cell's `data-sql` attribute holds. */
export interface CellData {
  job: Omit<SqlJob, 'text'>;
  engineUrl: string;
  archiveUrl: string;
  /** The size of the archive. */
  megabytes: number;
}
