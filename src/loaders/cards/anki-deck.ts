import { siteUrl } from '../../domain/site/url.ts';
import type { Card } from '../../domain/course/card.ts';
import { escapeHtml } from './card-html.ts';
import type { PartCards } from './cards.ts';

/** What Anki's importer reads first: https://docs.ankiweb.net/importing/text-files.html#file-headers */
const headers = [
  '#separator:tab',
  '#html:true',
  '#notetype:Basic',
  '#guid column:1',
  '#tags column:2',
  // `#deck:` only selects a deck that exists; a deck that a column names is created.
  '#deck column:5',
];

/**
 * All cards as a text file for Anki, which puts them into `deck`: a line each, with a tag for each part. Their GUIDs stay, so importing a newer
 * file keeps what Anki knows of a card. Links to lessons lead to `site`, the address at which the course is served;
 * without one they are plain words.
 */
export function ankiDeck(parts: readonly PartCards[], site: URL | undefined, deck = 'Lockstep'): string {
  // Anki takes equal GUIDs for one note, whichever deck they come with.
  const course = deck.toLowerCase().replaceAll(/\s+/g, '-');
  const lines = parts.flatMap(({ part, lessons }) =>
    lessons.flatMap(({ lesson, topic, cards }) =>
      cards.map((card) => {
        const source = `<p><small><a href="/lessons/${lesson}/">${escapeHtml(topic)}</a></small></p>`;
        return [
          `${course}/${card.id}`,
          `${course}::${part.id}`,
          placed(card.ask + choiceList(card), site),
          placed(card.answer + source, site),
          deck,
        ];
      }),
    ),
  );
  return [...headers, ...lines.map((fields) => fields.map(quoted).join('\t'))].join('\n') + '\n';
}

const choiceList = ({ choices = [] }: Card): string =>
  choices.length > 0 ? `<ul>${choices.map((text) => `<li>${escapeHtml(text)}</li>`).join('')}</ul>` : '';

/** With links that lead to the site from outside of it, or none. */
const placed = (html: string, site: URL | undefined): string =>
  html.replace(/<a href="(\/[^"]*)">([\s\S]*?)<\/a>/g, (_, path: string, words: string) =>
    site ? `<a href="${new URL(siteUrl(path), site).href}">${words}</a>` : words,
  );

/** A field on one line: what would end it early is written as HTML, or between quotation marks. */
function quoted(field: string): string {
  const line = field.replaceAll('\t', '&#9;').replaceAll('\r', '').replaceAll('\n', '&#10;');
  return line.includes('"') ? `"${line.replaceAll('"', '""')}"` : line;
}
