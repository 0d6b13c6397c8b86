import type { RefObject } from 'preact';
import { useLayoutEffect, useMemo } from 'preact/hooks';
import { jsonItem } from '../../../browser/storage/stored-item.ts';
import { persistedSignal, within } from '../../ui/persisted-signal.ts';
import type { SplitRange } from '../../ui/split.ts';
import { Splitter } from '../../ui/splitter.tsx';

/** The left edge of a pane, in percent of the editor's width. */
interface PaneEdge extends SplitRange {
  pane: 'code' | 'panel';
  initial: number;
}

/** Each layout remembers its own edges. The style sheets have the same defaults, for the first paint. */
const layouts = {
  sheet: [{ pane: 'panel', initial: 75, min: 45, max: 80 }],
  challenge: [{ pane: 'panel', initial: 69, min: 45, max: 80 }],
  code: [
    { pane: 'code', initial: 27, min: 12, max: 45 },
    { pane: 'panel', initial: 74, min: 58, max: 80 },
  ],
  story: [{ pane: 'panel', initial: 46, min: 25, max: 70 }],
} satisfies Record<string, PaneEdge[]>;

export type PaneLayout = keyof typeof layouts;

const labels: Record<PaneEdge['pane'], string> = {
  code: 'Left edge of the code',
  panel: 'Left edge of the side panel',
};

interface PaneSplittersProps {
  layout: PaneLayout;
  /** The editor's grid. */
  frame: RefObject<HTMLElement>;
}

/** The splitters between the editor's columns. */
export function PaneSplitters({ layout, frame }: PaneSplittersProps) {
  const edges: PaneEdge[] = layouts[layout];
  return (
    <>
      {edges.map((edge) => (
        <EdgeSplitter key={`${layout}:${edge.pane}`} layout={layout} frame={frame} edge={edge} />
      ))}
    </>
  );
}

function EdgeSplitter({ layout, frame, edge }: PaneSplittersProps & { edge: PaneEdge }) {
  const { pane, initial, min, max } = edge;
  const share = useMemo(
    () => persistedSignal(jsonItem('pane-edge', `${layout}:${pane}`), initial, within(min, max)),
    [],
  );
  // The grid is styled directly, so that a drag does not render the editor again.
  useLayoutEffect(
    () => share.subscribe((value) => frame.current?.style.setProperty(`--${pane}-edge`, `${String(value)}%`)),
    [],
  );
  return (
    <div class="de-splitter needs-script" data-pane={pane}>
      <Splitter
        label={labels[pane]}
        share={share}
        initial={initial}
        range={edge}
        controls={`de-${pane}`}
        frame=".de"
      />
    </div>
  );
}
