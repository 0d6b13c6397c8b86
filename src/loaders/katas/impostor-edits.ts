import type { Edit } from '../../domain/kata/kata.ts';

/**
 * The text with all edits made, or what is wrong with the first that cannot be. Each `find` must be there
 * exactly once in `text` itself: edits do not see one another.
 */
export function applyEdits(text: string, edits: readonly Edit[]): { text: string } | { problem: string } {
  const changes: Change[] = [];
  for (const [index, { find, put }] of edits.entries()) {
    const places = locate(text, withoutLastBreak(find), withoutLastBreak(put));
    const [place] = places;
    if (place === undefined || places.length > 1) {
      const count = places.length === 0 ? 'is not there' : `is there ${String(places.length)} times`;
      const cure =
        places.length === 0 ? 'copy it from the solution as it is now' : 'take more of the lines around it';
      return { problem: `\`find\` of edit ${String(index + 1)} ${count}: ${cure}` };
    }
    changes.push(place);
  }
  changes.sort((a, b) => a.start - b.start);
  const overlap = changes.some(({ start }, index) => start < (changes[index - 1]?.end ?? 0));
  if (overlap) return { problem: 'two edits take the same lines: make them one' };
  return { text: changes.reduceRight((now, { start, end, put }) => splice(now, start, end, put), text) };
}

interface Change {
  start: number;
  end: number;
  put: string;
}

/** A block in YAML ends with a line break that nobody means. */
const withoutLastBreak = (text: string): string => text.replace(/\n$/, '');

const splice = (text: string, start: number, end: number, put: string): string =>
  text.slice(0, start) + put + text.slice(end);

/**
 * All places where `find` stands. One line may be part of a line. Several are whole lines, however far the
 * block is indented in the text, and what takes their place is indented as far.
 */
function locate(text: string, find: string, put: string): Change[] {
  const [first = '', ...rest] = find.split('\n');
  const places: Change[] = [];
  for (let start = text.indexOf(first); start !== -1; start = text.indexOf(first, start + 1)) {
    const lineStart = text.lastIndexOf('\n', start - 1) + 1;
    const indent = /^ */.exec(text.slice(lineStart, start))?.[0] ?? '';
    const block = [first, ...rest.map((line) => indented(line, indent))].join('\n');
    const end = start + block.length;
    const whole = lineStart + indent.length === start && (end === text.length || text[end] === '\n');
    if (!text.startsWith(block, start) || (rest.length > 0 && !whole)) continue;
    const lines = put.split('\n').map((line, index) => (index === 0 ? line : indented(line, indent)));
    // Lines for which nothing is put go with their indentation and their break.
    places.push(
      whole && put === '' ? { start: lineStart, end: end + 1, put } : { start, end, put: lines.join('\n') },
    );
  }
  return places;
}

const indented = (line: string, indent: string): string => (line === '' ? '' : indent + line);
