import { createHash } from 'node:crypto';
import type { Kata } from '../../domain/kata.ts';
import type { LedgerEntry } from '../ledger.ts';
import { toRow } from '../row.ts';
import type { Row } from '../row.ts';

/** One submission among the others of its class; what is long stays in the ledger. */
export interface Standing extends Row {
  source: string;
  /** Its own page, from the folder of the class. */
  page: string;
}

/** Sums up an entry for the overviews. */
export const toStanding = (entry: LedgerEntry, kata?: Kata): Standing => ({
  ...toRow(entry, kata),
  source: entry.source,
  page: `reports/${pageName(entry)}.html`,
});

/** A name for a file that people can read and no other submission has. */
function pageName({ submission, source, kata = '' }: LedgerEntry): string {
  const slug = submission
    .normalize('NFKD')
    .replace(/[^\w]+/g, '-')
    .replace(/^-+|-+$/g, '')
    .slice(0, 40);
  const hash = createHash('sha256')
    .update(JSON.stringify([source, kata]))
    .digest('hex')
    .slice(0, 8);
  return [slug, hash]
    .filter((part) => part !== '')
    .join('-')
    .toLowerCase();
}

const byName = new Intl.Collator('en', { numeric: true });

/** In the order of names, and of katas for one name. */
export const sortStandings = (standings: readonly Standing[]): Standing[] =>
  standings.toSorted(
    (a, b) => byName.compare(a.submission, b.submission) || byName.compare(a.kata ?? '', b.kata ?? ''),
  );
