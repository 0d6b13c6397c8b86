import { useMemo } from 'preact/hooks';
import { causalFrontier } from './causes.ts';
import { SIZE, type Drawing } from './geometry.ts';

/**
 * Dims the part of each row that is outside the causal past (Lamport's happens-before) of the event at index
 * `place`.
 */
export function Veil({ model, geometry, scale, place }: Drawing & { place: number }) {
  return useMemo(() => {
    const frontier = causalFrontier(model, place);
    const { rows, until } = model.drawn;
    return rows.map(({ node }) => {
      const x = (frontier.get(node) ?? 0) * scale + 1;
      const height = geometry.row - 12;
      return (
        <rect
          key={node}
          class="tl-veil"
          x={x}
          y={geometry.y(node) - height / 2 - 2}
          width={Math.max(0, until * scale - x) + SIZE.pad}
          height={height}
        />
      );
    });
  }, [model, geometry, scale, place]);
}
