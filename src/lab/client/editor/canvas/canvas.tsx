import type { ComponentChildren } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { loadWithRetry } from '../../../../shared/browser/loading/load-with-retry.ts';
import { IconButton } from '../controls.tsx';
import type { DiagramPaper } from './diagram-paper.ts';
import { handleClipboard, handleKey, type KeyContext } from './keys.ts';
import './canvas.css';

interface CanvasProps extends Omit<KeyContext, 'paper'> {
  /** Undefined until the diagram library has loaded. */
  paper: DiagramPaper | undefined;
  onLoad: (paper: DiagramPaper) => void;
  /** Shown over the diagram. */
  children: ComponentChildren;
}

const zoomStep = 1.25;

/** The diagram. It is one stop for the Tab key, and the arrow keys select within it. */
export function Canvas(props: CanvasProps) {
  const { drawing, editing, paper, onLoad } = props;
  const host = useRef<HTMLDivElement>(null);
  const [loadError, setLoadError] = useState<string>();
  const latest = useRef(props);
  latest.current = props;
  useEffect(() => {
    const lifetime = new AbortController();
    const load = () => import('./diagram-paper.ts');
    void loadWithRetry('The diagram', load, setLoadError, lifetime.signal).then((loaded) => {
      if (!loaded || !host.current) return;
      const created = loaded.createDiagramPaper(host.current, () => latest.current);
      const onClipboard = (event: ClipboardEvent): void =>
        handleClipboard(event, { ...latest.current, paper: created });
      for (const type of ['copy', 'cut', 'paste'] as const)
        document.addEventListener(type, onClipboard, { signal: lifetime.signal });
      lifetime.signal.addEventListener('abort', created.remove);
      onLoad(created);
    });
    return () => lifetime.abort();
  }, []);
  useLayoutEffect(() => paper?.show(drawing, editing.selection, editing.group), [paper, drawing]);
  // The focus goes to what has been pasted.
  useLayoutEffect(() => {
    const [id] = editing.group;
    const focused = paper?.focused();
    if (
      id !== undefined &&
      host.current?.contains(document.activeElement) &&
      !editing.group.includes(focused?.id ?? '')
    )
      paper?.focus({ id });
  }, [Object.keys({ ...editing.sheet.parts, ...editing.sheet.notes }).length]);

  const onKeyDown = (event: KeyboardEvent): void => {
    if (paper && handleKey(event, { ...props, paper })) event.preventDefault();
  };
  return (
    <div class="de-canvas">
      <div
        ref={host}
        role="group"
        tabIndex={-1}
        aria-label="Diagram"
        aria-describedby="de-keys"
        onKeyDown={onKeyDown}
      />
      {props.children}
      <p id="de-keys" hidden>
        The arrow keys select a component or connection, and Enter opens its settings. A adds a component, C
        adds a call, N adds a note, F2 renames, and Delete removes the selection. The question mark lists all
        keys.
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
        <IconButton icon="fit" label="Fit to window" onPress={paper?.showAll} />
      </div>
    </div>
  );
}
