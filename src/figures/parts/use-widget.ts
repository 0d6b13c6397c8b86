import { useEffect, useState } from 'preact/hooks';
import { CourseError } from '../../domain/course-error.ts';
import { fragmentOf, misfitsIn, stateIn, type Knobs, type StateOf } from './fragment.ts';
import type { NumberKnob } from './knobs.ts';

/** What a lesson may say of a widget: its name in links, and the state to begin with. */
export type Start<K extends Knobs> = { id?: string } & { [Name in keyof K]?: StateOf<K>[Name] };

/** A number that a slider is bound to. */
export interface Bound {
  readonly steps: readonly number[];
  readonly value: number;
  onChange(value: number): void;
}

/** A widget's state, whole, and the ways to change it. */
export interface Widget<K extends Knobs> {
  readonly id: string;
  readonly state: StateOf<K>;
  /** The state as a fragment. */
  readonly link: string;
  /** What the link that was followed said, and could not be opened. */
  readonly misfits: readonly string[];
  set(change: Partial<StateOf<K>>): void;
  reset(): void;
  /** A number of the state, for a slider. */
  bind(name: keyof K & string): Bound;
}

/**
 * A widget's state: begins as the lesson says, takes what the page's address says, now or when a link is followed,
 * and then calls `onLink`. Throws a `CourseError` for a start that cannot be.
 */
export function useWidget<K extends Knobs>(
  name: string,
  knobs: K,
  given: Start<K>,
  onLink?: () => void,
): Widget<K> {
  const id = given.id ?? name;
  const [start] = useState(() => startOf(name, knobs, given));
  const [state, setState] = useState(start);
  const [misfits, setMisfits] = useState<readonly string[]>([]);
  const set = (change: Partial<StateOf<K>>) => setState((now) => ({ ...now, ...change }));
  const link = fragmentOf(id, knobs, state);
  useEffect(() => {
    const take = (fragment: string): void => {
      const found = stateIn(fragment, id, knobs, start);
      if (!found) return;
      setState(found);
      setMisfits(misfitsIn(fragment, id, knobs));
      onLink?.();
    };
    const shown = new AbortController();
    take(location.hash);
    addEventListener('hashchange', () => take(location.hash), { signal: shown.signal });
    return () => shown.abort();
  }, [id]);
  return {
    id,
    state,
    link,
    misfits,
    set,
    reset: () => (setState(start), setMisfits([])),
    bind: (field) => ({
      steps: (knobs[field] as unknown as NumberKnob).steps,
      value: state[field] as number,
      onChange: (value) => set({ [field]: value } as Partial<StateOf<K>>),
    }),
  };
}

function startOf<K extends Knobs>(name: string, knobs: K, given: Start<K>): StateOf<K> {
  const unknown = Object.keys(given).find(
    (field) => !['id', 'children'].includes(field) && !Object.hasOwn(knobs, field),
  );
  if (unknown !== undefined) {
    throw new CourseError(
      `The widget \`${name}\` has no \`${unknown}\``,
      `It has \`id\`, ${Object.keys(knobs)
        .map((field) => `\`${field}\``)
        .join(', ')}.`,
    );
  }
  const values = Object.entries(knobs).map(([field, knob]) => {
    const value: unknown = given[field] ?? knob.start;
    if (!knob.holds(value)) {
      throw new CourseError(
        `The widget \`${name}\` cannot begin with \`${field}\` = \`${JSON.stringify(value)}\``,
        `\`content/widgets/README.md\` says what it may be.`,
      );
    }
    return [field, value];
  });
  return Object.fromEntries(values) as StateOf<K>;
}
