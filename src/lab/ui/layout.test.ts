import { describe, expect, it } from 'vitest';
import { readDesigns } from '../../loaders/design-files.ts';
import { box } from './box.ts';
import { layOut } from './layout.ts';
import { stagesOf } from './stage.ts';

/** What a phone of 360 px leaves between its margins. */
const phone = 324;

describe('the layout', () => {
  it('fits three parts side by side on a phone', () => {
    const calls = ['a', 'b', 'c'].map((to) => ({ to }));
    const part = { kind: 'external' as const, calls: [] };
    const { width, places } = layOut({
      parts: { top: { ...part, calls }, a: part, b: part, c: part },
    } as never);
    expect(width).toBeLessThanOrEqual(phone);
    expect(new Set(['a', 'b', 'c'].map((id) => places[id]?.[1])).size).toBe(1);
  });

  it('draws every step of every design no wider than a phone, without boxes that overlap', async () => {
    for (const [slug, file] of await readDesigns()) {
      for (const { title, layout } of stagesOf(file)) {
        const place = `${slug}, ${title}`;
        expect(layout.width, place).toBeLessThanOrEqual(phone);
        const spots = Object.values(layout.places);
        const overlap = spots.filter(([x, y], index) =>
          spots.some(
            ([a, b], other) => other > index && Math.abs(a - x) < box.width && Math.abs(b - y) < box.height,
          ),
        );
        expect(overlap, place).toEqual([]);
      }
    }
  });
});
