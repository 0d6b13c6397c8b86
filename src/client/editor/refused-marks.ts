import type { editor } from 'monaco-editor/editor';
import { findRefused } from '../../grading/compile/unsupported-syntax.ts';
import type { Monaco } from './set-up.ts';

const owner = 'lockstep';
/** Typing stays smooth, and TypeScript's own marks take longer; in ms. */
const pauseMs = 300;

/** Marks what is TypeScript but cannot be run by the grader, in the words of the verdict, as long as the model lives. */
export function markUnsupportedSyntax(monaco: Monaco, model: editor.ITextModel): void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const mark = (): void => {
    if (model.isDisposed()) return;
    const marks = findRefused(model.getValue()).map(({ line, column, endColumn, message }) => ({
      startLineNumber: line,
      endLineNumber: line,
      startColumn: column,
      endColumn,
      message,
      severity: monaco.MarkerSeverity.Error,
    }));
    monaco.editor.setModelMarkers(model, owner, marks);
  };
  model.onDidChangeContent(() => {
    clearTimeout(timer);
    timer = setTimeout(mark, pauseMs);
  });
  mark();
}
