import type { Similarity } from '../similarity.ts';
import type { Standing } from '../standing.ts';
import { plural } from '../../../domain/text.ts';
import { html } from './html.ts';
import type { Html } from './html.ts';

/** So many pairs are listed; whoever looks into all of these knows enough. */
export const maxListedPairs = 50;

/** What looks alike in a kata, with links to both and to a page that shows them beside each other. */
export function similaritySection(
  { same, pairs }: Similarity,
  pairPages: readonly string[],
  standings: readonly Standing[],
): Html {
  const bySource = new Map(standings.map((one) => [one.source, one]));
  const link = (source: string): Html => {
    const { page, submission = source } = bySource.get(source) ?? {};
    return html`<a href="${page}">${submission}</a>`;
  };
  const more = pairs.length - maxListedPairs;
  return html`<h3>What looks alike</h3>
    <p>
      A reason to look, and no verdict: people who learn together write alike. What the starter gives, and
      what many have written, does not count; nor do names and comments.
    </p>
    <ul class="alike">
      ${same.map(
        (group) =>
          html`<li>
            The same but for names: ${group.map((one, index) => html`${index > 0 ? ', ' : ''}${link(one)}`)}
          </li> `,
      )}${pairs.slice(0, maxListedPairs).map(
        ({ ids: [one, other], share }, index) =>
          html`<li>
            ${link(one)} and ${link(other)}:
            <a href="${pairPages[index]}">${Math.round(share * 100)} % in common</a>
          </li> `,
      )}
    </ul>
    ${more > 0 ? html`<p>And ${plural(more, 'pair')} with less in common.</p>` : ''}`;
}
