import type { Design } from '../../model/design.ts';
import type { Selection, DropTarget } from './selection.ts';
import type { Inspection } from './sheet/inspect.ts';
import type { Sheet } from './sheet/sheet-link.ts';
import type { PaletteItem, Restriction } from './restriction.ts';

export interface Message {
  text: string;
  isRejection?: boolean;
}

/** The design, the selection, and every change that the learner can make. */
export interface Editing extends Inspection {
  sheet: Sheet;
  isEditable: boolean;
  restriction: Required<Omit<Restriction, 'palette'>>;
  selection: Selection | undefined;
  /** What the last change did, or why it was rejected. */
  message: Message | undefined;
  announce: (message: Message | undefined) => void;
  select: (selection: Selection | undefined) => void;
  /** Applies a change and announces it, unless the design would be invalid. Returns whether it did. */
  apply: (change: Partial<Sheet>, describe?: (design: Design) => string) => boolean;
  /** Adds a component where it was dropped or, without a target, to the selection. */
  add: (item: PaletteItem, target?: DropTarget) => void;
  /** The components that the restriction lets `from` call. */
  possibleCallees: (from: string) => string[];
  connect: (from: string, to: string) => void;
  move: (id: string, target: DropTarget) => void;
  remove: (selection: Selection) => void;
}
