import { printedIds } from '../page-data.ts';

/** A place in a text; lines and columns count from 1. */
export interface TextPosition {
  line: number;
  column: number;
}

/** The files that the page was printed with: path to HTML. */
export function readPrinted(): Map<string, string> {
  const found = document.querySelectorAll<HTMLElement>(`#${printedIds.tool} [data-printed]`);
  return new Map([...found].map((file) => [file.dataset.printed ?? '', file.innerHTML]));
}

/** Takes away what was printed, once the tool stands in its place. */
export const removePrinted = (): void => document.getElementById(printedIds.tool)?.remove();

/** Where in printed code (`.line` elements) a point of the window lies; beside a line, its nearer end. */
export function positionAt(code: Element, x: number, y: number): TextPosition {
  const lines = [...code.querySelectorAll('.line')];
  const found = lines.findIndex((line) => line.getBoundingClientRect().bottom > y);
  const index = found < 0 ? lines.length - 1 : found;
  const line = lines[index];
  if (!line) return { line: 1, column: 1 };
  const caret = caretAt(x, y);
  const before = document.createRange();
  before.selectNodeContents(line);
  if (caret && line.contains(caret.node)) before.setEnd(caret.node, caret.offset);
  return { line: index + 1, column: before.toString().length + 1 };
}

/** Safari has a function of its own for this. */
function caretAt(x: number, y: number): { node: Node; offset: number } | undefined {
  if ('caretPositionFromPoint' in document) {
    const found = document.caretPositionFromPoint(x, y);
    return found ? { node: found.offsetNode, offset: found.offset } : undefined;
  }
  const found = (document as Document).caretRangeFromPoint(x, y);
  return found ? { node: found.startContainer, offset: found.startOffset } : undefined;
}
