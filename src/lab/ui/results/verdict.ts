import { exact, rounded } from '../../../figures/parts/quantity.ts';
import type { Design } from '../../model/design.ts';
import { ratePerSecond } from '../../model/run-length.ts';
import { saturatedUtilisation } from '../../model/limit.ts';
import type { Measured } from '../../model/play.ts';
import { formatMs, formatShare, titleOf } from './labels.ts';

/** What the reader expects to give way: a part, or `nothing`; or they only want to see. */
export type Guess = { part: string } | 'nothing' | 'none';

/** Far beyond the limit several parts are full, and one run cannot tell which was first: it is the `part` that sets the limit. */
export function withKnownBottleneck(design: Design, measured: Measured, part: string | undefined): Measured {
  const { gives, parts } = measured;
  if (!gives || part === undefined || gives.part === part || parts[gives.part]?.threw !== undefined)
    return measured;
  const isSaturated = (parts[part]?.busiest ?? 0) >= saturatedUtilisation;
  return isSaturated ? { ...measured, gives: { part, how: `${titleOf(design, part)} is full.` } } : measured;
}

/** Whether the objective holds, in a few words. */
export function verdict(design: Design, { met, gives }: Measured): string {
  if (met) return 'The objective holds.';
  return gives ? `First to give way: ${titleOf(design, gives.part)}.` : 'The objective is missed.';
}

/** What that means for those who ask. `asked` is the load that was wanted; what is far too much is told by a lower one. */
export function explainVerdict(design: Design, measured: Measured, requestedLoad: number): string {
  const { load, met, latencyMs, errors } = measured;
  if (!met)
    return (
      (load < requestedLoad ? `Already at ×${exact(load)}: ` : '') + withCause(design, measured).join(' ')
    );
  const failed = errors > 0 ? `, and ${formatShare(errors)} fail` : '';
  return `99 % of the answers come within ${formatMs(latencyMs.p99)}${failed}.`;
}

/** What was missed and, unless that says it already, how the part gave way; a sentence that this repeats is left out. */
function withCause(design: Design, { missed, gives }: Measured): string[] {
  if (!gives || missed.some((text) => text.includes(titleOf(design, gives.part)))) return missed;
  return [...missed.filter((text) => !gives.how.startsWith(text.slice(0, -1))), gives.how];
}

/** What the answer says of the reader’s guess. */
export function guessFeedback(design: Design, { gives }: Measured, guess: Guess | undefined): string {
  if (guess === undefined || guess === 'none') return '';
  const guessed = guess === 'nothing' ? undefined : guess.part;
  if (guessed === gives?.part) return 'As you said. ';
  return `You said ${guessed === undefined ? 'that it holds' : titleOf(design, guessed)}. `;
}

/** The highest load at which the objective holds; without a `part` that gives way, the highest that was tried. */
export function describeLimit(
  design: Design,
  { load, part }: { load: number; part: string | undefined },
): string {
  if (part === undefined) return `No limit up to ×${exact(load)}.`;
  const name = titleOf(design, part);
  if (load === 0) return 'The objective is missed at every load.';
  return `The limit is about ×${rounded(load, 3)}, or ${rounded(ratePerSecond(design, load))} requests a second, set by ${name}.`;
}

/** Dollars a month, to two digits. */
export const formatDollars = (dollars: number): string => `$${rounded(dollars)}`;
