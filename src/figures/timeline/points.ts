import type { Geometry } from './geometry.ts';
import { endsOf } from './arrows.ts';
import type { TraceModel } from './model.ts';
import type { Scale } from './scale.ts';

/** The position of the event at `index`, in px. */
export const pointOf = (
  { trace, times, ending }: TraceModel,
  geometry: Geometry,
  scale: Scale,
  place: number,
): { x: number; y: number } => {
  const event = trace.events[place];
  const x = (times[place] ?? 0) * scale;
  if (event?.node !== undefined) return { x, y: geometry.y(event.node) };
  const lost = ending.get(place);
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
  let [nearest, least] = [0, Infinity];
  for (const [step, place] of model.told.entries()) {
    const point = pointOf(model, geometry, scale, place);
    const distance = 2 * Math.abs(point.x - x) + Math.abs(point.y - y);
    if (distance <= least) [nearest, least] = [step, distance];
  }
  return nearest;
};
