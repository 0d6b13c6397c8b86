import type { SimilarPair } from '../similarity.ts';
import type { LedgerEntry } from '../../ledger.ts';
import { allPassages } from '../winnow.ts';
import type { Passage } from '../winnow.ts';
import { codeListing } from './code-listing.ts';
import { html } from './html.ts';
import { layout } from './layout.ts';

/** Two submissions beside each other, with the passages marked that both have and the starter has not. */
export function pairPage(
  one: LedgerEntry,
  other: LedgerEntry,
  { share }: SimilarPair,
  starterHashes: ReadonlySet<number>,
): string {
  const [ours, theirs] = [allPassages(one.files), allPassages(other.files)];
  const shared = (mine: readonly Passage[], both: readonly Passage[]): Passage[] => {
    const hashes = new Set(both.map(({ hash }) => hash));
    return mine.filter(({ hash }) => hashes.has(hash) && !starterHashes.has(hash));
  };
  const title = `${one.submission} and ${other.submission}`;
  const body = html`<p class="back"><a href="../index.html">The class</a></p>
    <h1>${title}</h1>
    <p class="standfirst">
      ${Math.round(share * 100)} % of the shorter text is in the other too, but for names and comments. It is
      marked; whether it means anything is for you to say.
    </p>
    <div class="pair">
      <section>
        <h2>${one.submission}</h2>
        ${codeListing(one.files, shared(ours, theirs))}
      </section>
      <section>
        <h2>${other.submission}</h2>
        ${codeListing(other.files, shared(theirs, ours))}
      </section>
    </div>`;
  return layout(title, '../', body);
}
