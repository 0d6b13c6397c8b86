/**
 * A drawing as the page shows it: `svg` is what stands where there is room, `narrow` what takes its place on a phone
 * if that has to be another. Lengths are CSS pixels at the usual size of type; the page scales them with the text.
 */
export interface Drawing {
  svg: string;
  narrow?: string;
}

/** The column of text, and the same on a screen of 360 px. */
export const column = { wide: 608, narrow: 324 };

/** What is wider is shrunk, so far that letters of 14 px become 11 px: anything beyond that is the author’s to mend. */
export const widest = { wide: column.wide * 1.25, narrow: column.narrow * 1.25 };

/** A mistake in a diagram’s text: `line` counts from 1 within the text. */
export class DiagramError extends Error {
  readonly line: number;
  readonly hint: string;

  constructor(message: string, line: number, hint: string) {
    super(message);
    this.line = line;
    this.hint = hint;
  }
}

/** An `<svg>` of this size that shrinks with its place and never grows. It is described elsewhere, in words. */
export function svgElement(width: number, height: number, viewBox: string, inner: string): string {
  const size = `style="width:${rem(width)};aspect-ratio:${tenths(width)}/${tenths(height)}"`;
  return `<svg class="drawing" viewBox="${viewBox}" ${size} aria-hidden="true" focusable="false">${inner}</svg>`;
}

const rem = (pixels: number): string => `${String(Math.round((pixels / 16) * 100) / 100)}rem`;

/** A length with as many digits as one can see. */
export const tenths = (length: number): string => String(Math.round(length * 10) / 10);
