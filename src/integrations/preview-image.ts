import { join } from 'node:path';
import { Resvg } from '@resvg/resvg-js';
import { root } from '../loaders/root.ts';

/** What other sites show beside a link: the size that they ask for. */
const [width, height] = [1_200, 630];
/** Characters that fit into a line of a title, and what a line is high. */
const [lineLength, lineHeight] = [25, 86];

const options = {
  font: {
    loadSystemFonts: false,
    // Literata 600 of Fontsource (OFL 1.1), cut down by `subset-font` to Latin-1.
    fontFiles: [join(root, 'src/integrations/preview-font.ttf')],
    defaultFontFamily: 'Literata',
  },
};

/** A picture of a page for previews of links, as PNG: its title, and above it what it belongs to. */
export function previewImage(title: string, above: string): Uint8Array<ArrayBuffer> {
  const lines = breakLines(title);
  const top = (height - lines.length * lineHeight) / 2 + 70;
  const text = lines.map(
    (line, i) => `<text x="90" y="${String(top + i * lineHeight)}">${escape(line)}</text>`,
  );
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="${String(width)}" height="${String(height)}" font-family="Literata">
    <rect width="100%" height="100%" fill="#fcfbf7"/>
    <path d="M90 548h1020M90 572h1020" stroke="#ddd6c8" stroke-width="3"/><path d="M850 530v60" stroke="#a3321c" stroke-width="6"/>
    <text x="90" y="110" font-size="34" fill="#a3321c">${escape(above)}</text>
    <g font-size="72" fill="#211e1a">${text.join('')}</g></svg>`;
  return new Uint8Array(new Resvg(svg, options).render().asPng());
}

/** Lines of about the same length, no longer than fits. */
export function breakLines(title: string): string[] {
  const most = Math.max(lineLength / 2, Math.ceil(title.length / Math.ceil(title.length / lineLength)) + 3);
  return title.split(' ').reduce<string[]>((lines, word) => {
    const last = lines.at(-1);
    const longer = last === undefined ? word : `${last} ${word}`;
    if (last === undefined || longer.length > Math.min(most, lineLength)) return [...lines, word];
    return [...lines.slice(0, -1), longer];
  }, []);
}

const escape = (text: string): string =>
  text.replace(/[&<>]/g, (sign) => ({ '&': '&amp;', '<': '&lt;' })[sign] ?? '&gt;');
