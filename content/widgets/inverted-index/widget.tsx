import { Controls } from '../../../src/figures/parts/button.tsx';
import { Entry } from '../../../src/figures/parts/fields.tsx';
import { formatList } from '../../../src/figures/parts/format-list.ts';
import { counted } from '../../../src/figures/parts/quantity.ts';
import { FigureSummary } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Choice, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import { documents, knobs, search, type SearchResult, type State } from './model.ts';
import './widget.css';

const examples = ['order refund', 'card', 'refund card'].map((query) => [query, query] as const);
const matches = [
  ['all', 'all words'],
  ['any', 'any of them'],
] as const;
const forms = [
  ['exact', 'as written'],
  ['stems', 'without endings'],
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
          label="or for"
          action="Search"
          maxLength={20}
          onEnter={(text) => {
            const query = text.toLowerCase().replace(/\s+/g, ' ');
            if (knobs.query.holds(query)) set({ query });
          }}
        />
      </Controls>
      <Choice label="Pages with" options={matches} value={state.match} onChange={(match) => set({ match })} />
      <Choice
        label="Words are compared"
        options={forms}
        value={state.forms}
        onChange={(value) => set({ forms: value })}
      />
      <Postings result={result} />
      <ol class="index-pages">
        {documents.map((text, position) => (
          <li key={text} class={result.found.includes(position + 1) ? 'is-found' : undefined}>
            {text}
            {result.found.includes(position + 1) && <span class="visually-hidden"> (found)</span>}
          </li>
        ))}
      </ol>
      <FigureSummary>{summarise(state, result)}</FigureSummary>
    </WidgetFrame>
  );
}

const documentIds = documents.map((_, position) => position + 1);

/** One row per posting list, followed by the result. */
function Postings({ result: { terms, found } }: { result: SearchResult }) {
  const rows = [...terms.map(({ term, postings }) => [term, postings] as const), ['found', found] as const];
  return (
    <div>
      <table class="index-postings">
        <caption class="visually-hidden">The pages that have each word</caption>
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
      <p class="figure-key">Each number is a page that has the word.</p>
    </div>
  );
}

function summarise({ match }: State, { terms, found }: SearchResult): string {
  const unknown = terms.filter(({ postings }) => postings.length === 0).map(({ term }) => `“${term}”`);
  const postingsRead = terms.reduce((sum, { postings }) => sum + postings.length, 0);
  const cost = `The index was asked for ${counted(terms.length, 'word')} and gave ${counted(postingsRead, 'number')}; no page was read.`;
  if (found.length > 0)
    return `${found.length === 1 ? 'Page' : 'Pages'} ${formatList(found)} ${found.length === 1 ? 'is' : 'are'} found. ${cost}`;
  const why =
    unknown.length > 0
      ? `${formatList(unknown)} ${unknown.length === 1 ? 'is' : 'are'} not in the index`
      : 'the lists have no number in common';
  return `Nothing is found, because ${why}${match === 'all' ? '' : ' at all'}. ${cost}`;
}
