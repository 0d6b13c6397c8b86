import { RING_SIZE, type Arc } from './circle.ts';

/** The picture is a square of this side, with the circle in its middle. */
export const SIDE = 400;
/** The middle of the band that shows who owns what, and its width. */
export const BAND = { radius: 142, width: 12 };
/** Keys lie inside the band; those that moved lie outside. */
export const INSIDE = { from: 98, to: 130 };
export const OUTSIDE = { from: 156, to: 188 };

/** The direction of a place, in radians from the top, clockwise. */
const angleOf = (position: number): number => (position / RING_SIZE) * 2 * Math.PI;

/** The way from the middle to the rim at a place, as [x, y] of length 1. */
export const directionOf = (position: number): [number, number] => {
  const angle = angleOf(position);
  return [Math.sin(angle), -Math.cos(angle)];
};

/** A place at a distance from the middle, in the picture's units. */
export const pointAt = (position: number, radius: number): [number, number] => {
  const [x, y] = directionOf(position);
  return [SIDE / 2 + x * radius, SIDE / 2 + y * radius];
};

const formatCoordinate = (n: number): string => n.toFixed(1);

/** The stretches of one node as one SVG path along the middle of the band. */
export function arcsPath(arcs: readonly Arc[], radius: number): string {
  return arcs.map((arc) => arcPath(arc, radius)).join('');
}

/** A whole circle is two arcs: one that ends where it begins is not drawn. */
function arcPath({ from, to }: Arc, radius: number): string {
  const [half, isWhole] = [(from + to) / 2, to - from >= RING_SIZE];
  const ends = isWhole ? [half, to] : [to];
  const large = !isWhole && to - from > RING_SIZE / 2 ? 1 : 0;
  const segments = ends.map(
    (end) => `A${radius} ${radius} 0 ${large} 1 ${pointAt(end, radius).map(formatCoordinate).join(' ')}`,
  );
  return `M${pointAt(from, radius).map(formatCoordinate).join(' ')}${segments.join('')}`;
}
