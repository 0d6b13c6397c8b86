import type { RefObject } from 'preact';
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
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
  const html = usePrinted(path, text, workspace.history.starter[path]);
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

/**
 * The highlighted HTML. The page includes it for the starter; edited code is highlighted once the highlighter loads.
 */
export function usePrinted(path: string, text: string, starter?: string): string | undefined {
  const [printed] = useState(readPrinted);
  // By text, because the stepper switches between files faster than they are highlighted.
  const [own, setOwn] = useState<ReadonlyMap<string, string>>(new Map());
  const known = (text === starter ? printed.get(path) : undefined) ?? own.get(text);
  useEffect(() => {
    if (known !== undefined) return;
    void import('../../editor/highlighter.ts').then(
      async ({ highlightToHtml }) => {
        const html = await highlightToHtml(text);
        setOwn((others) => new Map(others).set(text, html));
      },
      () => undefined, // The code is readable without highlighting.
    );
  }, [text, known]);
  return known;
}

/** A file with line numbers. It is plain text until there is `html`. */
export function StaticCode({ path, text, html }: { path: string; text: string; html: string | undefined }) {
  if (html !== undefined)
    return <div key="coloured" data-printed={path} dangerouslySetInnerHTML={{ __html: html }} />;
  return (
    <div key="plain" data-printed>
      <pre class="astro-code" tabIndex={0}>
        <code>
          {text.split('\n').map((line, index) => (
            <>
              {index > 0 && '\n'}
              <span class="line" style={`--in:${/^ */.exec(line)?.[0].length ?? 0}`}>
                {line}
              </span>
            </>
          ))}
        </code>
      </pre>
    </div>
  );
}
