import { codeName } from '../../../handlers/values.ts';
import type { HandlerStory, StoryStep } from '../../../model/handler-findings.ts';
import type { Drawing } from './drawing.ts';

const note = 'hit by a fault';

/** The IDs of the components that a story's faults hit. A crash or a pause of a handler hits whatever runs it. */
export function findVictims(
  components: readonly { id: string; kind: string }[],
  steps: readonly StoryStep[],
): string[] {
  const services = components.filter(({ kind }) => kind === 'service');
  // A step does not say which of several services ran its handler.
  const service = services.length === 1 ? services[0] : undefined;
  return steps.flatMap(({ isFault, component, handler }) => {
    if (!isFault) return [];
    if (component !== undefined || handler === undefined) return component ?? [];
    const queue = components.find(({ id, kind }) => kind === 'queue' && codeName(id) === handler);
    return (queue ?? service)?.id ?? [];
  });
}

/** Marks the components that a story's faults hit, unless the run's metrics already blame them. */
export function markFaults(drawing: Drawing, story: HandlerStory | undefined): Drawing {
  const victims = findVictims(drawing.components, story?.steps ?? []);
  const components = drawing.components.map((drawn) => {
    if (!victims.includes(drawn.id) || drawn.isBottleneck) return drawn;
    return { ...drawn, isBottleneck: true, note, description: `${drawn.description}, ${note}` };
  });
  return { ...drawing, components };
}
