import type { ReadonlySignal } from '@preact/signals';
import { SIZE, type Drawing } from './geometry.ts';
import { useFollowing } from './use-following.ts';

interface CursorProps extends Drawing {
  time: ReadonlySignal<number>;
  viewport: { readonly current: HTMLElement | null };
  /** The width of the viewport in px, or undefined before layout. */
  width: number | undefined;
}

/** Marks the current time. Only this component re-renders when the time changes. */
export function Cursor({ geometry, scale, time, viewport, width }: CursorProps) {
  const x = time.value * scale;
  useFollowing(viewport, x + SIZE.pad, scale, width);
  return (
    <path
      class="tl-cursor"
      transform={`translate(${x} 0)`}
      d={`M0 ${geometry.top - 2}V${geometry.bottom + 4}`}
    />
  );
}

/** Covers the part of the timeline that the reader has not reached, so that they can predict it. */
export function Unseen({ model, geometry, scale, seen }: Drawing & { seen: ReadonlySignal<number> }) {
  const x = seen.value * scale + 1;
  const width = Math.max(0, model.drawn.until * scale - x) + SIZE.pad;
  return <rect class="tl-unseen" x={x} width={width} height={geometry.bottom + 1} />;
}
