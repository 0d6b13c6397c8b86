import type { HandlerStory } from '../../../model/handler-findings.ts';
import type { Drawing } from './drawing.ts';

const note = 'hit by a fault';

/** Marks the components that a story's faults hit, unless the run's metrics already blame them. */
export function markFaults(drawing: Drawing, story: HandlerStory | undefined): Drawing {
  const faults = story?.steps.filter(({ isFault }) => isFault) ?? [];
  const components = drawing.components.map((drawn) => {
    const isHit = faults.some(({ component }) => component === drawn.id);
    if (!isHit || drawn.isBottleneck) return drawn;
    return { ...drawn, isBottleneck: true, note, description: `${drawn.description}, ${note}` };
  });
  return { ...drawing, components };
}
