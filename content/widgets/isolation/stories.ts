export type Story = 'leave' | 'nights' | 'report';

/** Ana's transaction and Ben's. */
export type Who = 'a' | 'b';

/** A row of the doctors table. */
export interface Fields {
  onCall: boolean;
  /** Nights on call this month. */
  nights: number;
}
export type Table = Record<string, Fields>;

/** An update of one row, based on what the transaction has read. Without `change` it is a no-op. */
export interface Change {
  row: string;
  change?: Partial<Fields>;
  label: string;
}

export type Statement =
  | { does: 'read'; of: (table: Table) => number; label: (found: number) => string }
  | { does: 'write'; of: (read: readonly number[]) => Change }
  | { does: 'commit' };

interface Plot {
  table: Table;
  statements: Readonly<Record<Who, readonly Statement[]>>;
  /** Describes the anomaly, if any, in the table or in the values read after both transactions commit. */
  wrong: (table: Table, read: Readonly<Record<Who, readonly number[]>>) => string | undefined;
}

const doctors: Table = {
  Ana: { onCall: true, nights: 3 },
  Ben: { onCall: true, nights: 3 },
  Cem: { onCall: false, nights: 4 },
};
const commit: Statement = { does: 'commit' };

const count = (isOn: boolean): Statement => ({
  does: 'read',
  of: (table) => Object.values(table).filter(({ onCall }) => onCall === isOn).length,
  label: (found) => `${isOn ? 'on call' : 'off'}: ${found}`,
});
const leave = (row: string): Statement => ({
  does: 'write',
  of: ([onCall = 2]) =>
    onCall >= 2 ? { row, change: { onCall: false }, label: `${row}: off` } : { row, label: 'stays' },
});
const readNights: Statement = {
  does: 'read',
  of: ({ Cem }) => Cem?.nights ?? 0,
  label: (found) => `Cem’s nights: ${found}`,
};
const addNight: Statement = {
  does: 'write',
  of: ([nights = 0]) => ({ row: 'Cem', change: { nights: nights + 1 }, label: `Cem: ${nights + 1}` }),
};

/**
 * `leave` is write skew: each doctor goes home if another is on call. `nights` is a lost update: both give
 * Cem a night. `report` is read skew: Ana counts while Ben leaves.
 */
export const plots: Readonly<Record<Story, Plot>> = {
  leave: {
    table: doctors,
    statements: { a: [count(true), leave('Ana'), commit], b: [count(true), leave('Ben'), commit] },
    wrong: (table) =>
      Object.values(table).some(({ onCall }) => onCall)
        ? undefined
        : 'Nobody is on call: each of them left because the other one was there.',
  },
  nights: {
    table: doctors,
    statements: { a: [readNights, addNight, commit], b: [readNights, addNight, commit] },
    wrong: ({ Cem }) =>
      Cem?.nights === 6 ? undefined : 'Cem got two nights more, and the table says one: an update is lost.',
  },
  report: {
    table: doctors,
    statements: { a: [count(true), count(false), commit], b: [leave('Ben'), commit] },
    wrong: (_, { a: [on = 0, off = 0] }) =>
      on + off === 3
        ? undefined
        : `Ana’s report counts ${on + off} doctors, and there are 3: Ben is in it twice.`,
  },
};
