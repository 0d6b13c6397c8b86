import type { Geometry } from './geometry.ts';
import { endsOf } from './arrows.ts';
import type { TraceModel } from './model.ts';
import type { Scale } from './scale.ts';

/** The position of the event at `index`, in px. */
export const pointOf = (
  { trace, times, ending }: TraceModel,
  geometry: Geometry,
  scale: Scale,
  index: number,
): { x: number; y: number } => {
  const event = trace.events[index];
  const x = (times[index] ?? 0) * scale;
  if (event?.node !== undefined) return { x, y: geometry.y(event.node) };
  const lost = ending.get(index);
  return lost ? endsOf(lost, geometry, scale)[1] : { x, y: geometry.top };
};

/** The step nearest to a point. Horizontal distance counts double, because the rows are far apart. */
export const nearestStep = (
  model: TraceModel,
  geometry: Geometry,
  scale: Scale,
  x: number,
  y: number,
): number => {
  let nearest = 0;
  let minDistance = Infinity;
  for (const [step, index] of model.told.entries()) {
    const point = pointOf(model, geometry, scale, index);
    const distance = 2 * Math.abs(point.x - x) + Math.abs(point.y - y);
    if (distance <= minDistance) {
      nearest = step;
      minDistance = distance;
    }
  }
  return nearest;
};
