import { column, DiagramError, svgElement, type Drawing } from './drawing.ts';
import { SequencePen } from './sequence-pen.ts';
import { readSequence, type Sequence } from './sequence-text.ts';
import { measure } from './set-text.ts';

const mostParticipants = 5;

/** Draws a sequence (`sequence-text.ts` says how one is written) as a space-time diagram: time runs downwards. */
export function drawSequence(text: string): Drawing {
  const sequence = readSequence(text);
  const { participants } = sequence;
  const spare = participants[mostParticipants];
  if (spare) {
    throw new DiagramError(
      `\`${spare.label}\` is participant ${String(mostParticipants + 1)}, and a phone shows ${String(mostParticipants)}`,
      1,
      'Leave one out, or let one lifeline stand for several machines.',
    );
  }
  const wanted = comfortableGap(sequence);
  const svg = draw(sequence, Math.min(wanted, column.wide / participants.length));
  const narrow = draw(sequence, Math.min(wanted, column.narrow / participants.length));
  return svg === narrow ? { svg } : { svg, narrow };
}

/** How far apart lifelines stand when nothing has to break over lines, within reason. */
function comfortableGap({ participants, rows }: Sequence): number {
  const place = new Map(participants.map(({ id }, index) => [id, index]));
  const gaps = rows.map((row) => {
    if (row.kind === 'step') return measure(row.text, 13) + 22;
    if (row.kind !== 'message') return 0;
    return measure(row.text, 13) / Math.abs((place.get(row.from) ?? 0) - (place.get(row.to) ?? 0)) + 24;
  });
  const heads = participants.map(({ label }) => measure(label, 14) + 28);
  return Math.min(190, Math.max(110, ...gaps, ...heads));
}

function draw({ participants, rows }: Sequence, gap: number): string {
  const pen = new SequencePen(participants, gap);
  for (const row of rows) pen.draw(row);
  const { width, height, shapes } = pen.finish();
  return svgElement(width, height, `0 0 ${String(width)} ${String(height)}`, shapes);
}
