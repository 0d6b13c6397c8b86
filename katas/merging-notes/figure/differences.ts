import { replacementBetween } from 'lockstep/figures/parts/change.ts';
import type { CrdtKind } from './input.ts';
import type { Phone, DisplayedValues } from './trace.ts';

/**
 * The values on this phone that some other phone lacks. For text, the span missing from the first phone that
 * differs.
 */
export const divergentValues = (
  kind: CrdtKind,
  { shown }: Phone,
  others: readonly Phone[],
): DisplayedValues => {
  if (kind !== 'text') return shown.filter((value) => others.some((other) => !other.shown.includes(value)));
  const [text = ''] = shown;
  const other = others.find((phone) => phone.shown[0] !== text);
  const { write } = replacementBetween(other?.shown[0] ?? '', text);
  return other && write !== '' ? [write] : [];
};
