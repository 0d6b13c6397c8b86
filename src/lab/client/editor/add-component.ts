/** How a new component is connected, and where it goes. */
import { hasRoom, placeBetween } from './canvas/placement.ts';
import type { DropTarget } from './selection.ts';
import { callsOf, type SheetParts } from './sheet/edit.ts';
import type { Position, Positions, Sheet } from './sheet/sheet-link.ts';
import { callersOf, type attach, type insert } from './sheet/wiring.ts';

interface Surroundings {
  wiring: { attach: typeof attach; insert: typeof insert };
  /** The current centres of the components and notes. */
  positions: Positions;
  isPlacedByHand: boolean;
  isAllowed: (parts: SheetParts) => boolean;
}

/** Connects and places `id`, which `parts` has unconnected. A target without a position is the selection. */
export function addComponent(
  parts: SheetParts,
  id: string,
  { position, over }: Partial<DropTarget>,
  surroundings: Surroundings,
): Pick<Sheet, 'parts' | 'layout'> {
  const { wiring, positions, isPlacedByHand } = surroundings;
  const others = Object.fromEntries(Object.entries(positions).filter(([other]) => other !== id));
  if (position && !over)
    return { parts: attachNearby(parts, id, position, surroundings), layout: { ...others, [id]: position } };

  const wired =
    over?.to === undefined ? wiring.attach(parts, id, over?.id) : wiring.insert(parts, id, over.id, over.to);
  if (!isPlacedByHand) return { parts: wired, layout: undefined };
  if (position && hasRoom(position, Object.values(others)))
    return { parts: wired, layout: { ...others, [id]: position } };
  const [caller] = callersOf(wired, id);
  const [call] = callsOf(wired[id]);
  return { parts: wired, layout: caller && call ? placeBetween(others, id, caller, call.to) : others };
}

/** Prefers the nearest service. If the rules allow no connection at all, the component stays unconnected. */
function attachNearby(
  parts: SheetParts,
  id: string,
  [x, y]: Position,
  surroundings: Surroundings,
): SheetParts {
  const { wiring, positions, isAllowed } = surroundings;
  const distanceTo = (at: Position): number => Math.hypot(at[0] - x, at[1] - y);
  const nearest = Object.entries(positions)
    .filter(([other]) => Object.hasOwn(parts, other))
    .sort(([, a], [, b]) => distanceTo(a) - distanceTo(b))
    .map(([other]) => other);
  const services = nearest.filter((other) => parts[other]?.kind === 'service');
  const anchors = [...services, undefined, ...nearest];
  return anchors.map((anchor) => wiring.attach(parts, id, anchor)).find(isAllowed) ?? parts;
}
