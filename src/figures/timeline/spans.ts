import { print } from '../../kit/print.ts';
import type { PlainData } from '../../kit/sim/plain.ts';
import type { TimelineRow, Span } from '../../kit/sim/timeline.ts';
import { hueOf, roleOf, termOf } from './ballot.ts';
import { SIZE } from './geometry.ts';
import type { Scale } from './scale.ts';

/** A stretch of a row as it is drawn: `half` is half the height of its bar, `label` what stands above its beginning. */
export interface Bar {
  readonly x: number;
  readonly width: number;
  readonly half: number;
  readonly hue: string;
  readonly is: Span['kind'];
  readonly label?: string;
}

/** A leader stands out, whoever cannot see the colours; a candidate a little. */
const halves: Readonly<Record<string, number>> = { leader: SIZE.bar + 3, candidate: SIZE.bar };

/** Half the height of the bar of a node that looks like this. */
export const halfOf = (state: PlainData | undefined): number => halves[roleOf(state) ?? ''] ?? SIZE.bar - 2;

/** About how wide a letter of a label is, in px. */
const letter = 6.4;

/** A state in so many letters: its term and role, only the term, or nothing. */
const labelOf = (state: PlainData | undefined, letters: number): string | undefined => {
  if (state === undefined) return undefined;
  const [term, role] = [termOf(state), roleOf(state)];
  const long = term === undefined ? print(state) : role === undefined ? `${term}` : `${term} ${role}`;
  if (long.length <= letters) return long;
  return term !== undefined && `${term}`.length <= letters ? `${term}` : undefined;
};

const looksLike = (one: Span | undefined, other: Span): boolean =>
  one !== undefined && one.kind === other.kind && print(one.state) === print(other.state);

/** Spans that look alike and touch are one bar. */
const merged = (spans: readonly Span[]): Span[] => {
  const whole: Span[] = [];
  for (const span of spans) {
    const last = whole.at(-1);
    if (last && looksLike(last, span)) whole[whole.length - 1] = { ...last, to: span.to };
    else whole.push(span);
  }
  return whole;
};

export const barsOf = ({ spans }: TimelineRow, scale: Scale): Bar[] =>
  merged(spans).map(({ from, to, kind, state }) => {
    const width = (to - from) * scale;
    const letters = width / letter;
    const label = kind === 'up' ? labelOf(state, letters) : kind.length <= letters ? kind : undefined;
    return {
      x: from * scale,
      width,
      half: halfOf(state),
      hue: hueOf(termOf(state)),
      is: kind,
      ...(label !== undefined && { label }),
    };
  });
