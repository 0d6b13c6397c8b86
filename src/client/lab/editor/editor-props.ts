import type { ComponentChildren } from 'preact';
import type { Measurement } from '../../../lab/engine/figure-api.ts';
import type { Component } from '../../../lab/model/components.ts';
import type { Design } from '../../../lab/model/design.ts';
import type { Sheet } from './sheet/sheet-link.ts';
import type { CodeSupport, Editing } from './editing.ts';
import type { PaneLayout } from './pane-splitters.tsx';
import type { Restriction } from './restriction.ts';
import type { History } from './use-history.ts';

/** The run whose result the editor shows. */
export interface ShownRun {
  /** Undefined until the first result arrives. */
  measured: Measurement | undefined;
  /** Whether a newer result is pending. */
  busy?: boolean;
  /** The share of a long run that is done. */
  progress?: number | undefined;
  /** Why there is no result. */
  failure?: string | undefined;
  /** The line of the handlers that caused `failure`. */
  failureLine?: number | undefined;
  title?: string | undefined;
  /** The IDs of the components that a fault hit in the failure. */
  victims?: readonly string[] | undefined;
  /** Offered beside the title, to choose another run. */
  alternative?: MenuEntry | undefined;
  /** Offered if the objective is missed. */
  onExplain?: (() => void) | undefined;
  /** Each new value starts a replay of the run. */
  replay?: string | undefined;
  /** The requested load. Extreme overload is simulated below it, and the result then says so. */
  load?: number;
  /** The design that was run, if it differs from the one in the editor. */
  design?: Design | undefined;
  /** What to say if the objective is met, where this run is only a part of the task. */
  met?: { verdict: string; next?: string; isFailure?: boolean };
  /** By default, a cost has two significant digits, like every measurement. */
  formatCost?: (dollars: number) => string;
  costLabel?: string | undefined;
}

export interface PanelTab {
  id: string;
  title: string;
  /** A function can change the design through the editor, which validates and announces the change. */
  content: ComponentChildren | ((editing: Editing) => ComponentChildren);
}

export interface MenuEntry {
  label: string;
  run: () => void;
}

export interface DesignEditorProps {
  sheet: Sheet;
  /** Receives valid designs, which may be unfinished (see `inspectSheet`). Without it the editor is read-only. */
  onChange?: ((sheet: Sheet) => void) | undefined;
  /** Every change of `sheet` can be undone, until this key changes. */
  historyKey?: string;
  /** Replaces the editor's own history, if the host has more to undo than `sheet`. */
  history?: History;
  /** The stored design has not been read yet, so an edit would be lost. */
  isLoading?: boolean;
  /** Applies settings that the sheet does not hold, for display and validation. Must not throw. */
  effective?: ((sheet: Sheet) => Sheet) | undefined;
  restriction?: Restriction | undefined;
  code?: CodeSupport | undefined;
  run: ShownRun;
  /** The start and the end of the toolbar. */
  heading: ComponentChildren;
  actions?: ComponentChildren;
  /** Further entries of the toolbar's menu. */
  menu?: readonly MenuEntry[];
  /** Shown with the result. */
  runControls?: ComponentChildren;
  /** Shown above the canvas. */
  notices?: ComponentChildren;
  /** Shown beside the canvas or, on a narrow screen, in the tab `code`. The plots then move to the analysis. */
  codePane?: ComponentChildren;
  /** Shown in the analysis. */
  findings?: ComponentChildren;
  /** Tabs of the side panel, before the editor's own. The settings of the selection open below them. */
  tabs?: readonly PanelTab[];
  tab?: string;
  onTab?: (id: string) => void;
  /** Decides the panes and their widths. By default, `sheet`. */
  layout?: PaneLayout;
  /** Whether the settings of the selection open outside the side panel, so that its tab stays whole. */
  keepsPanel?: boolean;
  /** When this becomes true, the selection is cleared, so that the tab has the whole panel. */
  needsPanel?: boolean | undefined;
  /** Whether a component runs the learner's code. */
  isOwn?: (component: Component) => boolean;
}
