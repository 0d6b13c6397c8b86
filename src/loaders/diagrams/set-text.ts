import { DiagramError } from './drawing.ts';

/* How wide Source Sans 3 draws each character, in hundredths of the type size. */
const widths: [number, string][] = [
  [20, ' '],
  [25, "|',.:;ijlI’‘·"],
  [30, '!f()[]{}-'],
  [35, '/\\rt"'],
  [45, '*?szxcvyJY“”'],
  [50, 'FLk#$+0123456789<=>^_aeg~VX–×'],
  [55, 'ESATZ`hounbdpq'],
  [60, 'CPRK&DGB'],
  [66, 'HNUOQ'],
  [84, 'wMW%m@—…'],
];
const widthOf = new Map(widths.flatMap(([width, letters]) => [...letters].map((letter) => [letter, width])));

/** The width of a line of text in pixels at this size of type. */
export function measure(text: string, size: number): number {
  let sum = 0;
  for (const letter of text) sum += widthOf.get(letter) ?? 58;
  return (sum / 100) * size;
}

/** Breaks text into lines no wider than `most`; throws a `DiagramError` at a word that is wider by itself. */
export function wrap(text: string, most: number, size: number, line: number): string[] {
  const lines: string[] = [];
  for (const word of text.split(/\s+/)) {
    if (measure(word, size) > most) {
      throw new DiagramError(
        `\`${word}\` is too long for a phone: beside the other lifelines there are ${String(Math.floor(most))} px`,
        line,
        'Use shorter words or fewer participants.',
      );
    }
    const last = lines.at(-1);
    if (last !== undefined && measure(`${last} ${word}`, size) <= most)
      lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(word);
  }
  return lines;
}

/** Text as it may stand in SVG. */
export const escape = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;');
