import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import type { HandlerKit } from '../handlers/kit.ts';
import type { Panes } from '../editor/use-panes.ts';
import type { OpenTest } from './use-open-test.ts';
import type { CodePaneProps } from '../handlers/code-pane.tsx';

interface CodeMarksInput {
  kit: HandlerKit | undefined;
  test: OpenTest;
  panes: Panes;
  /** The code that the results refer to, and that in the editor. */
  submitted: string | undefined;
  handlers: string | undefined;
}

interface CodeMarks {
  marks: Pick<CodePaneProps, 'mark' | 'current' | 'jump'>;
  onStep: (line: number | undefined) => void;
  /** Handles a click on any link to a line. */
  followLink: (event: MouseEvent) => void;
}

/** Connects the results to the code. Their lines follow the learner's edits, and a changed line loses its mark. */
export function useCodeMarks({ kit, test, panes, submitted = '', handlers = '' }: CodeMarksInput): CodeMarks {
  const follow = (line: number | undefined) => kit?.followLine(line, submitted, handlers);

  const failure = test.isExpanded && test.verdict?.state !== 'passed' ? test.verdict : undefined;
  const reason = failure?.result ? undefined : failure?.missed[0];
  const blamed = kit?.markOf(failure?.result, reason, failure?.line);
  const line = follow(blamed?.line);
  const mark = blamed && line !== undefined ? { ...blamed, line } : undefined;

  // A trace names lines, so the code opens beside it, unless the learner has turned to something else.
  useLayoutEffect(() => {
    const hasTrace = failure?.result && kit?.opensWithTrace(failure.result);
    const isEditing = document.activeElement?.closest('.de-view, .de-inspector');
    if (hasTrace && panes.tab === 'results' && !isEditing) panes.showBeside('code');
  }, [failure]);

  const [stepLine, onStep] = useState<number>();
  const shownLine = panes.tab === 'results' ? stepLine : undefined;
  // Typing moves the line, but only a step may scroll to it.
  const current = useMemo(() => ({ line: follow(shownLine) }), [shownLine]);

  const [jump, setJump] = useState<{ line: number }>();
  const followLink = ({ target }: MouseEvent): void => {
    const link = (target as Element).closest<HTMLElement>('button[data-line]');
    if (!link) return;
    const linked = Number(link.dataset.line);
    const moved = link.closest('.challenge-verdict') && follow(linked);
    setJump({ line: moved ?? linked });
    panes.show('code');
  };
  return { marks: { mark, current, jump }, onStep, followLink };
}
