import { signal } from '@preact/signals';
import { undoPauseMs, type UndoDirection } from '../../../runner/client/editor/undo-steps.ts';
import type { Sheet } from '../editor/sheet/sheet-link.ts';
import { createUndoHistory } from '../editor/undo-history.ts';
import type { UndoActions } from '../editor/use-history.ts';

/** A design as the page shows it: the drawing with its tables, and the code. */
export interface ShownDesign {
  sheet: Sheet;
  handlers: string;
}

/** One history for the drawing and the code. A component that reads `undo` or `redo` renders again when they change. */
export interface DesignUndo extends UndoActions {
  /** Records any change that was not typed. All that arrives from other tabs in a row is one step. */
  record: (design: ShownDesign, isFromOtherTab: boolean) => void;
  /** `direction` is set if the code editor's own undo or redo made the change. */
  recordTyping: (handlers: string, direction?: UndoDirection) => void;
  clear: () => void;
  /** Set if Undo or Redo gave the code its current text. */
  directionTo: (handlers: string) => UndoDirection | undefined;
}

export function createDesignUndo(first: ShownDesign, restore: (design: ShownDesign) => void): DesignUndo {
  const history = createUndoHistory(first);
  const canStep = { undo: signal(false), redo: signal(false) };
  let lastStep: { direction: UndoDirection; handlers: string } | undefined;
  let lastTypedAt = -Infinity;
  let pauses = 0;

  const publish = (): void => {
    canStep.undo.value = history.has('undo');
    canStep.redo.value = history.has('redo');
  };
  const actionFor = (direction: UndoDirection): UndoActions['undo'] => {
    if (!canStep[direction].value) return undefined;
    return () => {
      const design = history.step(direction);
      lastStep = { direction, handlers: design.handlers };
      restore(design);
      publish();
    };
  };

  return {
    get undo() {
      return actionFor('undo');
    },
    get redo() {
      return actionFor('redo');
    },
    record(design, isFromOtherTab) {
      if (design.handlers !== lastStep?.handlers) lastStep = undefined;
      history.record(design, isFromOtherTab ? 'other tab' : undefined);
      publish();
    },
    recordTyping(handlers, direction) {
      if (Date.now() - lastTypedAt >= undoPauseMs) pauses += 1;
      lastTypedAt = Date.now();
      lastStep = undefined;
      if (direction) history.follow(direction, 'handlers', handlers);
      else history.record({ handlers }, `typing ${String(pauses)}`);
      publish();
    },
    clear() {
      history.clear();
      publish();
    },
    directionTo: (handlers) => (lastStep?.handlers === handlers ? lastStep.direction : undefined),
  };
}
