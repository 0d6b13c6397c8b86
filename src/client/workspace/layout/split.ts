/** The limits of the first pane's share of the length, in percent. */
export interface SplitRange {
  min: number;
  max: number;
}

const clamp = (share: number, { min, max }: SplitRange): number => Math.min(max, Math.max(min, share));

/**
 * The share that puts the separator under the pointer. Lengths are in CSS pixels. Undefined for a frame of zero
 * length.
 */
export function shareAtPointer(
  pointer: number,
  frameStart: number,
  frameLength: number,
  range: SplitRange,
): number | undefined {
  if (frameLength <= 0) return undefined;
  return clamp(((pointer - frameStart) / frameLength) * 100, range);
}

/** Implements the keys of the WAI-ARIA window splitter. Undefined for any other key. */
export function shareAfterKey(
  key: string,
  share: number,
  range: SplitRange,
  { orientation, coarse }: { orientation: 'vertical' | 'horizontal'; coarse: boolean },
): number | undefined {
  const [less, more] = orientation === 'vertical' ? ['ArrowLeft', 'ArrowRight'] : ['ArrowUp', 'ArrowDown'];
  const step = coarse ? 10 : 2;
  if (key === less) return clamp(share - step, range);
  if (key === more) return clamp(share + step, range);
  if (key === 'Home') return range.min;
  if (key === 'End') return range.max;
  return undefined;
}
