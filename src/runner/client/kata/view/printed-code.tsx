import type { RefObject } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import { StaticCode, useHighlighted } from '../../editor/static-code.tsx';
import { positionAt, readPrinted, type TextPosition } from '../page/printed.ts';
import type { Workspace } from '../state/workspace.ts';

interface PrintedCodeProps {
  workspace: Workspace;
  place: RefObject<HTMLDivElement>;
  /** Called with the position that the learner clicked. */
  onPoint: (place: TextPosition) => void;
}

/** The open file as static HTML, until the editor replaces it. */
export function PrintedCode({ workspace, place, onPoint }: PrintedCodeProps) {
  const path = workspace.layout.activeFile.value;
  const text = workspace.code.session.value.files[path] ?? '';
  const [printed] = useState(readPrinted);
  const isStarter = text === (workspace.data.starter[path] ?? workspace.data.samples[path]);
  const html = useHighlighted(text, isStarter ? printed.get(path) : undefined);
  // Scroll to the position that the editor will restore.
  useLayoutEffect(() => {
    place.current?.querySelector('pre')?.scrollTo({ top: workspace.leftBehind.read()?.top ?? 0 });
  }, [html === undefined]);
  const point = ({ currentTarget, clientX, clientY }: MouseEvent) => {
    const isSelecting = getSelection()?.isCollapsed === false;
    if (!isSelecting) onPoint(positionAt(currentTarget as Element, clientX, clientY));
  };
  return (
    <div class="printed" translate={false} ref={place} onClick={point}>
      <StaticCode path={path} text={text} html={html} />
    </div>
  );
}
