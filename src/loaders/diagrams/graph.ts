import { instance, type Viz } from '@viz-js/viz';
import { column, DiagramError, svgElement, widest, type Drawing } from './drawing.ts';

const graphviz: Promise<Viz> = instance();

/* Arial is what Graphviz can measure; the page sets the text in its own, slightly narrower sans. */
const graphAttributes = {
  bgcolor: 'transparent',
  pad: 0.03,
  nodesep: 0.3,
  ranksep: 0.42,
  fontname: 'Arial',
  fontsize: 13,
  labeljust: 'l',
};
const nodeAttributes = {
  shape: 'box',
  style: 'rounded',
  height: 0.38,
  width: 0.5,
  margin: '0.13,0.06',
  fontname: 'Arial',
  fontsize: 14,
};
const edgeAttributes = { fontname: 'Arial', fontsize: 13, arrowsize: 0.65, arrowhead: 'vee' };

/**
 * Lays out a graph in Graphviz’s language. Unless the text sets `rankdir`, the graph runs from left to right where
 * there is room, and downwards where there is not. Colours are classes (`class="accent"`), which the page defines.
 */
export async function drawGraph(text: string): Promise<Drawing> {
  if (/\brankdir\b/.test(text)) return { svg: fitting(await layOut(text, 'TB')).svg };
  const across = await layOut(text, 'LR');
  if (across.width <= column.narrow) return { svg: across.svg };
  const down = await layOut(text, 'TB');
  const narrow = fitting(across.width < Math.min(down.width, widest.narrow) ? across : down).svg;
  return across.width <= widest.wide ? { svg: across.svg, narrow } : { svg: narrow };
}

interface Laid {
  width: number;
  svg: string;
}

function fitting(graph: Laid): Laid {
  if (graph.width <= widest.narrow) return graph;
  throw new DiagramError(
    `the graph is ${String(Math.round(graph.width))} px wide, and ${String(widest.narrow)} px is the most that a phone can show`,
    1,
    'Break its labels with \\n, put fewer nodes side by side, or draw two graphs.',
  );
}

async function layOut(text: string, rankdir: 'LR' | 'TB'): Promise<Laid> {
  const { output, errors } = (await graphviz).render(text, {
    format: 'svg',
    graphAttributes: { ...graphAttributes, rankdir },
    nodeAttributes,
    edgeAttributes,
  });
  // Of letters that Graphviz has no width for, like ’ and é, it takes that of a space: near enough.
  const [error] = errors.filter(({ message }) => !message.includes('no value for width of non-ASCII'));
  if (error || output === undefined) throw explain(error?.message ?? 'no graph');
  return dress(output, rankdir);
}

function explain(message: string): DiagramError {
  const line = Number(/line (\d+)/.exec(message)?.[1] ?? 1);
  const hint = 'Write it in Graphviz’s language, as in `digraph { client -> server [label="GET /"] }`.';
  return new DiagramError(message.split('\n')[0]?.replace(/ in line \d+/, '') ?? message, line, hint);
}

const paints = new Map([
  ['none', 'none'],
  ['transparent', 'none'],
  ['black', 'currentColor'],
  ['lightgrey', 'var(--ground-code)'], // what Graphviz gives a node that is `filled`
]);

/** Graphviz’s SVG without its own fonts, colours, ids and titles: those are the page’s. */
function dress(output: string, rankdir: 'LR' | 'TB'): Laid {
  checkClasses(output);
  const viewBox = /viewBox="([^"]+)"/.exec(output)?.[1] ?? '';
  const [, , width = 0, height = 0] = viewBox.split(' ').map(Number);
  const inner = output
    .slice(output.indexOf('<g '), output.lastIndexOf('</svg>'))
    .replace(/<!--[\s\S]*?-->|<title>[\s\S]*?<\/title>/g, '')
    .replace(/ (?:id|xml:space|font-family)="[^"]*"/g, '')
    .replace(/ (fill|stroke)="([^"]*)"/g, (_, kind: string, colour: string) => ` ${kind}="${paint(colour)}"`)
    .replace('<g class="graph"', `<g class="graph ${rankdir === 'TB' ? 'down' : 'across'}"`)
    .replace(/\n+/g, '\n');
  return { width, svg: svgElement(width, height, viewBox, raiseLabels(inner)) };
}

/** Moves what is written on edges to the end, so that no later edge is drawn across it. */
function raiseLabels(inner: string): string {
  const labels: string[] = [];
  const edges = inner.replace(/(<g class="edge[^>]*>)([\s\S]*?)<\/g>/g, (_, open: string, shapes: string) => {
    const lines = shapes.replace(/<text[\s\S]*?<\/text>/g, (text) => (labels.push(open, text, '</g>'), ''));
    return `${open}${lines}</g>`;
  });
  return edges.replace(/<\/g>\s*$/, `${labels.join('')}</g>`);
}

const tones = new Set(['accent', 'blue', 'orange', 'green', 'quiet']);

function checkClasses(output: string): void {
  for (const [, given = ''] of output.matchAll(/ class="(?:node|edge|cluster) ([^"]+)"/g)) {
    const stranger = given.split(' ').find((name) => !tones.has(name));
    if (!stranger) continue;
    throw new DiagramError(`the class \`${stranger}\` is unknown`, 1, `There are ${[...tones].join(', ')}.`);
  }
}

function paint(colour: string): string {
  const known = paints.get(colour);
  if (known) return known;
  throw new DiagramError(
    `\`${colour}\` is a fixed colour, which one of the themes makes unreadable`,
    1,
    'Use a class instead: `class="accent"`, `"blue"`, `"orange"`, `"green"` or `"quiet"`.',
  );
}
