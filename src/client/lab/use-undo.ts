import { useState } from 'preact/hooks';
import type { Knobs, StateOf } from '../../figures/parts/fragment.ts';
import type { Widget } from '../../figures/parts/use-widget.ts';

export interface Undoable<K extends Knobs> extends Widget<K> {
  /**
   * Like `set`, but undoable. Consecutive changes with the same `undoKey`, as from one slider, are undone
   * together.
   */
  change: (patch: Partial<StateOf<K>>, undoKey?: string) => void;
  /** Undefined if there is nothing to undo. */
  undo: (() => void) | undefined;
}

/** Adds an undo history to a widget. `onChange` is called on every change and undo. */
export function useUndo<K extends Knobs>(widget: Widget<K>, onChange: () => void): Undoable<K> {
  const [history, setHistory] = useState<readonly { before: StateOf<K>; what: string | undefined }[]>([]);
  const last = history.at(-1);
  const change: Undoable<K>['change'] = (patch, undoKey) => {
    const entry = { before: widget.state, what: undoKey };
    setHistory((previous) =>
      undoKey && previous.at(-1)?.what === undoKey ? previous : [...previous.slice(-99), entry],
    );
    onChange();
    widget.set(patch);
  };
  return {
    ...widget,
    change,
    undo:
      last &&
      (() => {
        setHistory(history.slice(0, -1));
        onChange();
        widget.set(last.before);
      }),
    reset: () => {
      change({}, 'reset');
      widget.reset();
    },
    bind: (field) => ({
      ...widget.bind(field),
      onChange: (value) => change({ [field]: value } as Partial<StateOf<K>>, field),
    }),
  };
}
