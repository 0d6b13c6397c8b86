import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { loadWithRetry } from '../../../../client/loading/load-with-retry.ts';
import { IconButton } from '../controls.tsx';
import { keyOf, type Selection } from '../selection.ts';
import type { Editing } from '../editing.ts';
import type { DiagramPaper } from './diagram-paper.ts';
import type { Drawing } from './drawing.ts';
import './canvas.css';

interface CanvasProps {
  drawing: Drawing;
  editing: Editing;
  /** Undefined until the diagram library has loaded. */
  paper: DiagramPaper | undefined;
  onLoad: (paper: DiagramPaper) => void;
  /** Moves the focus to another part of the editor. */
  onJump: (to: 'settings' | 'calls' | 'palette') => void;
}

const arrowKeys: Record<string, readonly [dx: number, dy: number]> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};
const jumpKeys: Record<string, Parameters<CanvasProps['onJump']>[0]> = {
  Enter: 'settings',
  c: 'calls',
  a: 'palette',
};
const [moveStep, zoomStep] = [16, 1.25];

/** The diagram. It is one stop for the Tab key, and the arrow keys select within it. */
export function Canvas({ drawing, editing, paper, onLoad, onJump }: CanvasProps) {
  const host = useRef<HTMLDivElement>(null);
  const [loadError, setLoadError] = useState<string>();
  const latest = useRef(editing);
  latest.current = editing;
  useEffect(() => {
    const lifetime = new AbortController();
    const load = () => import('./diagram-paper.ts');
    void loadWithRetry('The diagram', load, setLoadError, lifetime.signal).then((loaded) => {
      if (!loaded || !host.current) return;
      const created = loaded.createDiagramPaper(host.current, {
        select: (selection) => latest.current.select(selection),
        connect: (from, to) => latest.current.connect(from, to),
        move: (id, target) => latest.current.move(id, target),
      });
      lifetime.signal.addEventListener('abort', created.remove);
      onLoad(created);
    });
    return () => lifetime.abort();
  }, []);
  useLayoutEffect(() => paper?.show(drawing, editing.selection), [paper, drawing, editing.selection]);

  const onKeyDown = (event: KeyboardEvent): void => {
    const focused = paper?.focused();
    if (!paper || !focused || event.ctrlKey || event.metaKey || event.altKey) return;
    const [arrow, jump] = [arrowKeys[event.key], jumpKeys[event.key]];
    const box = drawing.components.find((each) => keyOf(each) === keyOf(focused));
    if (arrow && event.shiftKey) {
      if (box) editing.move(box.id, { position: [box.x + moveStep * arrow[0], box.y + moveStep * arrow[1]] });
    } else if (arrow) {
      const next = neighbour(drawing, focused, arrow[0] + arrow[1]);
      editing.select(next);
      paper.focus(next);
    } else if (jump || event.key === ' ') {
      editing.select(focused);
      if (jump) onJump(jump);
    } else if (event.key === 'Delete' || event.key === 'Backspace') editing.remove(focused);
    else if (event.key === 'Escape') editing.select(undefined);
    else return;
    event.preventDefault();
  };
  return (
    <div class="de-canvas">
      <div ref={host} role="group" aria-label="Diagram" aria-describedby="de-keys" onKeyDown={onKeyDown} />
      <p id="de-keys" hidden>
        The arrow keys select a component or connection, and Enter opens its settings. A adds a component, C
        adds a call, and Delete removes the selection.
      </p>
      <noscript>
        <p class="de-loading">The editor requires JavaScript.</p>
      </noscript>
      {!paper && (
        <p class="de-loading needs-script" role="status">
          {loadError ?? 'Loading the diagram…'}
        </p>
      )}
      <div class="de-zoom needs-script">
        <IconButton icon="zoomOut" label="Zoom out" onPress={paper && (() => paper.zoom(1 / zoomStep))} />
        <IconButton icon="zoomIn" label="Zoom in" onPress={paper && (() => paper.zoom(zoomStep))} />
        <IconButton icon="fit" label="Fit to window" onPress={paper?.fit} />
      </div>
    </div>
  );
}

/** Steps through the components in the direction of the calls, each followed by its connections. */
function neighbour({ components, connections, flow }: Drawing, from: Selection, step: number): Selection {
  const order = components
    .toSorted((a, b) => (flow === 'LR' ? a.x - b.x || a.y - b.y : a.y - b.y || a.x - b.x))
    .flatMap(({ id }): Selection[] => [
      { id },
      ...connections.filter((each) => each.id === id).map(({ to }) => ({ id, to })),
    ]);
  const index = order.findIndex((each) => keyOf(each) === keyOf(from));
  return order.at((index + step) % order.length) ?? from;
}
