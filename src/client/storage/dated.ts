/** What the reader's pages store of one thing: when, and what there is to say of it. */
export interface Dated {
  at: Date;
  says: string;
}

/** Reads `<ISO date>` or `<ISO date>#<words>`; undefined if the value is absent or begins with no date. */
export function parseDated(value: string | null): Dated | undefined {
  const [date = '', ...says] = (value ?? '').split('#');
  const at = new Date(date);
  return Number.isNaN(at.getTime()) ? undefined : { at, says: says.join('#') };
}

/** The text of what `parseDated` reads. */
export const writeDated = ({ at, says }: Dated): string => at.toISOString() + (says && `#${says}`);
