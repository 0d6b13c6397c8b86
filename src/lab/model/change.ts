import { CourseError } from '../../domain/course-error.ts';
import { checkDesign } from './check.ts';
import type { Change, Design, DesignFile } from './design.ts';

const nothing = { parts: {} };

/** What a design is before its defaults are filled in; steps and the reader's changes are made to this. */
export type Sketch = Omit<Change, 'parts'> & { parts: Record<string, Record<string, unknown>> };

/** Makes a change to a sketch, and leaves the old one as it was. */
export function change(sketch: Sketch, { parts, ...rest }: Partial<Change>): Sketch {
  const next = new Map(Object.entries(sketch.parts));
  for (const [id, settings] of Object.entries(parts ?? {})) {
    if (settings === null) next.delete(id);
    else next.set(id, merge(next.get(id), settings));
  }
  return { ...sketch, ...rest, parts: Object.fromEntries(next) };
}

/** Another kind is another part: nothing is left of the old one. */
function merge(
  old: Record<string, unknown> | undefined,
  settings: Record<string, unknown>,
): Record<string, unknown> {
  const keeps = settings.kind === undefined || settings.kind === old?.kind;
  const merged = { ...(keeps && old), ...settings };
  return Object.fromEntries(Object.entries(merged).filter(([, value]) => value !== null));
}

/** The design as it is in a step (the first is 0), as a sketch. */
export function sketchAt(file: Pick<DesignFile, 'steps'>, step: number): Sketch {
  return file.steps.slice(0, step + 1).reduce<Sketch>((sketch, next) => change(sketch, next.change), nothing);
}

/** The design as it is in a step, checked; `name` is its file, for errors. Throws a `CourseError`. */
export function designAt(file: DesignFile, step: number, name: string): Design {
  const title = file.steps[step]?.title;
  if (title === undefined) {
    throw new CourseError(
      `\`${name}\` has no step ${String(step)}`,
      `It has ${String(file.steps.length)}, from 0.`,
    );
  }
  return checkDesign(sketchAt(file, step), `${name}\`, step \`${title}`);
}
