import type { SimilarPair } from '../similarity.ts';
import type { LedgerEntry } from '../../results/ledger-entry.ts';
import { allPassages, type Passage } from '../winnow.ts';
import { codeListing } from './code-listing.ts';
import { html } from './html.ts';
import { layout } from './layout.ts';

/** Shows two submissions side by side and highlights the passages that they share and the starter lacks. */
export function pairPage(
  one: LedgerEntry,
  other: LedgerEntry,
  { share }: SimilarPair,
  starterHashes: ReadonlySet<number>,
): string {
  const ours = allPassages(one.files);
  const theirs = allPassages(other.files);
  const shared = (mine: readonly Passage[], both: readonly Passage[]): Passage[] => {
    const hashes = new Set(both.map(({ hash }) => hash));
    return mine.filter(({ hash }) => hashes.has(hash) && !starterHashes.has(hash));
  };
  const title = `${one.submission} and ${other.submission}`;
  const body = html`<p class="back"><a href="../index.html">Class results</a></p>
    <h1>${title}</h1>
    <p class="standfirst">
      ${Math.round(share * 100)} % of the shorter submission also appears in the other, ignoring names and
      comments. The shared code is highlighted so that you can judge whether it matters.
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
