import { Controls } from 'lockstep/figures/parts/button.tsx';
import { Entry } from 'lockstep/figures/parts/fields.tsx';
import { formatList } from 'lockstep/figures/parts/format-list.ts';
import { counted } from 'lockstep/figures/parts/quantity.ts';
import { FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Choice, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import { documents, knobs, search, type SearchResult } from './model.ts';
import './widget.css';

const examples = ['order refund', 'card', 'refund card'].map((query) => [query, query] as const);
const matches = [
  ['all', 'all terms'],
  ['any', 'any term'],
] as const;
const forms = [
  ['exact', 'off'],
  ['stems', 'on'],
] as const;

/** Search with an inverted index: shows the posting list of each word and how the lists are combined. */
export function InvertedIndex(props: Start<typeof knobs>) {
  const widget = useWidget('inverted-index', knobs, props);
  const { state, set } = widget;
  const result = search(state);
  return (
    <WidgetFrame of={widget}>
      <Choice
        label="Search for"
        options={examples}
        value={state.query}
        onChange={(query) => set({ query })}
      />
      <Controls>
        <Entry
          label="Custom query"
          action="Search"
          maxLength={20}
          onEnter={(text) => {
            const query = text.toLowerCase().replace(/\s+/g, ' ');
            if (knobs.query.holds(query)) set({ query });
          }}
        />
      </Controls>
      <Choice label="Match" options={matches} value={state.match} onChange={(match) => set({ match })} />
      <Choice
        label="Stemming"
        options={forms}
        value={state.forms}
        onChange={(value) => set({ forms: value })}
      />
      <Postings result={result} />
      <ol class="index-pages">
        {documents.map((text, position) => (
          <li key={text} class={result.found.includes(position + 1) ? 'is-found' : undefined}>
            {text}
            {result.found.includes(position + 1) && <span class="visually-hidden"> (match)</span>}
          </li>
        ))}
      </ol>
      <FigureSummary>{summarise(result)}</FigureSummary>
    </WidgetFrame>
  );
}

const documentIds = documents.map((_, position) => position + 1);

/** One row per posting list, followed by the result. */
function Postings({ result: { terms, found } }: { result: SearchResult }) {
  const rows = [...terms.map(({ term, postings }) => [term, postings] as const), ['result', found] as const];
  return (
    <div>
      <table class="index-postings">
        <caption class="visually-hidden">The posting list of each term</caption>
        <tbody>
          {rows.map(([name, postings], row) => (
            <tr key={`${row} ${name}`} class={row === terms.length ? 'is-result' : undefined}>
              <th scope="row">{name}</th>
              <td>
                <span class="visually-hidden">{postings.join(', ') || 'none'}</span>
                <span class="index-places" aria-hidden="true">
                  {documentIds.map((page) => (
                    <i key={page} class={postings.includes(page) ? 'has-word' : undefined}>
                      {postings.includes(page) ? page : ''}
                    </i>
                  ))}
                </span>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <p class="figure-key">Each number is the ID of a document that contains the term.</p>
    </div>
  );
}

function summarise({ terms, found }: SearchResult): string {
  const unknown = terms.filter(({ postings }) => postings.length === 0).map(({ term }) => `“${term}”`);
  const postingsRead = terms.reduce((sum, { postings }) => sum + postings.length, 0);
  const cost = `The search looked up ${counted(terms.length, 'term')} and read ${counted(postingsRead, 'posting')}, without scanning any documents.`;
  if (found.length > 0)
    return `${found.length === 1 ? 'Document' : 'Documents'} ${formatList(found)} ${found.length === 1 ? 'matches' : 'match'}. ${cost}`;
  const why =
    unknown.length > 0
      ? `${formatList(unknown)} ${unknown.length === 1 ? 'is' : 'are'} not in the index`
      : 'the posting lists have no ID in common';
  return `No documents match, because ${why}. ${cost}`;
}
