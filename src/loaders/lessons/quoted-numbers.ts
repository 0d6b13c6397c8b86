import { draftAt } from '../../lab/model/change.ts';
import type { DesignFile } from '../../lab/model/design.ts';
import { resolveDesign, measureRun, type Measurement } from '../../lab/engine/figure-api.ts';
import { readMetric, metricNames } from '../../lab/model/named-metrics.ts';
import type { LessonFile } from './lesson-files.ts';

/** A number in a lesson that the lab measures: `[210 ms](#w-news-feed=load=1.5,step=1 "p99")`. */
export interface Quoted {
  /** The file of the lesson. */
  file: string;
  /** As it is written, with the link that says where it comes from. */
  text: string;
  link: string;
  /** What the lab measures, in the unit of the text; missing if the link names nothing that there is. */
  measured?: number;
  problem?: string;
}

const quotes = /\[([^\]]+)\]\([^\s)]*#w-([a-z0-9-]+)=([a-z0-9=.,]+) ["'](.+?)["']\)/g;

/** So far may a number be from what was measured: the lab’s own words say “about”. */
const tolerance = 0.05;

/** Finds every number that lessons quote from the lab, and measures it in a run like the reader’s. */
export function checkQuoted(
  lessons: readonly Pick<LessonFile, 'file' | 'mdx'>[],
  designs: ReadonlyMap<string, DesignFile>,
): Quoted[] {
  const runs = new Map<string, Measurement>();
  return lessons.flatMap(({ file, mdx }) =>
    [...mdx.matchAll(quotes)].map(([, text = '', slug = '', state = '', name = '']): Quoted => {
      const quoted = { file, text, link: `#w-${slug}=${state} "${name}"` };
      const design = designs.get(slug);
      if (!design) return { ...quoted, problem: `there is no design \`${slug}\`` };
      return { ...quoted, ...measure(design, state, name, text, runs) };
    }),
  );
}

/** Measures what one link says; `runs` remembers those of links before it. */
function measure(
  file: DesignFile,
  state: string,
  name: string,
  text: string,
  runs: Map<string, Measurement>,
): Pick<Quoted, 'measured' | 'problem'> {
  const set = new Map(state.split(',').map((pair) => pair.split('=') as [string, string]));
  const [load, step, incident] = ['load', 'step', 'incident'].map((knob) => Number(set.get(knob) ?? NaN));
  const stage = file.steps[(step || 1) - 1];
  if (!stage) return { problem: `the design has no step ${String(step)}` };
  const design = resolveDesign(draftAt(file, file.steps.indexOf(stage)));
  const key = JSON.stringify([design, load, incident]);
  const run =
    runs.get(key) ?? measureRun({ design, load: load || 1, incident: incident ? incident - 1 : undefined });
  runs.set(key, run);
  if (name === 'limit' && run.met) return { problem: 'the link leads to a load that still holds' };
  if (name === 'limit' && run.gives?.part !== stage.gives?.part) {
    return { problem: `at the load of the link, \`${String(run.gives?.part)}\` gives way: take a lower one` };
  }
  const value = name === 'limit' ? stage.gives?.load : readMetric(design, run, name);
  if (value === undefined) {
    return { problem: `nothing is called “${name}”: take \`limit\`, \`${metricNames.join('`, `')}\`` };
  }
  const { number, unit } = read(text);
  const measured = value / unit;
  return isNear(number, measured) ? { measured } : { measured, problem: 'the number is another' };
}

const units: Readonly<Record<string, number>> = { s: 1_000, min: 60_000, '%': 0.01, million: 1e6 };

/** The first number of a text, and what its unit is worth in ms, or as a share. */
function read(text: string): { number: number; unit: number } {
  const [, digits = '', word = ''] = /(\d[\d,]*(?:\.\d+)?)\s*(%|[a-z]+)?/.exec(text) ?? [];
  return { number: Number(digits.replaceAll(',', '') || NaN), unit: units[word] ?? 1 };
}

/** Whether a number says what was measured: nearly, or rounded to the digits that it has. */
function isNear(said: number, measured: number): boolean {
  const digits = String(said)
    .replace(/^0\.0*|\./g, '')
    .replace(/0+$/, '').length;
  return (
    Math.abs(said - measured) <= tolerance * measured ||
    Number(measured.toPrecision(Math.max(1, digits))) === said
  );
}
