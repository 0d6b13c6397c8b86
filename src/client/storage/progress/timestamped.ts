/** What the reader's pages store of one thing: when, and what there is to say of it. */
export interface Timestamped {
  at: Date;
  detail: string;
}

/** Reads `<ISO date>` or `<ISO date>#<words>`; undefined if the value is absent or begins with no date. */
export function parseTimestamped(value: string | null): Timestamped | undefined {
  const [date = '', ...detail] = (value ?? '').split('#');
  const at = new Date(date);
  return Number.isNaN(at.getTime()) ? undefined : { at, detail: detail.join('#') };
}

/** The text of what `parseDated` reads. */
export const formatTimestamped = ({ at, detail }: Timestamped): string => at.toISOString() + (detail && `#${detail}`);
