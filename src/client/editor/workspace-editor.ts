import type { editor } from 'monaco-editor/editor';
import { isTestFile, type Files } from '../../domain/files.ts';
import { createFailureMarker, type FailureMark } from './failure-marks.ts';
import { letTabLeaveAfterEscape } from './leave-key.ts';
import type { EditorViewState } from './view-state.ts';
import { loadMonaco } from './load.ts';
import { createFileModels } from './models.ts';
import type { Monaco } from './set-up.ts';
import { addRunTestButtons } from './run-test-buttons.ts';
import { watchDiagnostics, type Problem } from './problems.ts';
import { appendContainer, baseOptions } from './options.ts';

export interface WorkspaceEditorOptions {
  /** A folder name that no other editor on the page uses. */
  root: string;
  files: Files;
  /** The file that is shown first. */
  shown: string;
  /** Called with a file's whole text at each change by the learner, not at `adopt`. */
  onChange: (path: string, text: string) => void;
  /** Called when the learner wants one of their tests run alone; `name` is as in `findTests`. */
  onRunTest: (path: string, name: string) => void;
  /** Called with what the compiler says of all files, whenever that changes. */
  onProblems: (problems: readonly Problem[]) => void;
  left?: EditorViewState | undefined;
}

/** The editor of the kata page: several files, one of them shown. */
export interface WorkspaceEditor {
  /** Shows a file where the learner left it: same caret, same scroll position, same undo history. */
  show(path: string): void;
  /** Takes over files that changed elsewhere; the learner can undo it. */
  adopt(files: Files): void;
  /** Shows a place and puts the caret there; lines and columns count from 1. */
  reveal(path: string, line: number, column: number): void;
  markFailures(marks: readonly FailureMark[]): void;
  /** Shows the file from this many pixels on. */
  scrollTo(top: number): void;
  /** Formats the file that is shown; the learner can undo it. */
  format(): Promise<void>;
  focus(): void;
  /** How it stands now. */
  leave(): EditorViewState;
  dispose(): void;
}

/** Fills `host` with an editor in the font of `host`. Rejects if Monaco cannot be loaded. */
export async function createWorkspaceEditor(
  host: HTMLElement,
  options: WorkspaceEditorOptions,
): Promise<WorkspaceEditor> {
  const monaco = await loadMonaco();
  const models = createFileModels(monaco, options.root, options.files, options.onChange);
  const frame = appendContainer(host);
  frame.style.height = '100%';
  const instance = monaco.editor.create(frame, {
    ...baseOptions(host),
    model: null,
    ...gutterOptions(host),
    padding: { top: 8, bottom: 8 },
  });
  letTabLeaveAfterEscape(monaco, instance);
  let shown = options.shown;
  const views = new Map(Object.entries(options.left?.views ?? {}));
  const tabs = createTabs(instance, models.get, views);
  const show = (path: string): void => {
    shown = path;
    tabs.show(path);
  };
  addRunTestButtons(
    instance,
    () => isTestFile(shown),
    (name) => options.onRunTest(shown, name),
  );
  show(shown);
  const stopWatching = watchDiagnostics(monaco, models, options.onProblems);
  await highlightFirstLines(monaco, models.get(options.shown));
  return {
    show,
    adopt: models.setFiles,
    reveal(path, line, column) {
      show(path);
      instance.setPosition({ lineNumber: line, column });
      instance.revealLineInCenterIfOutsideViewport(line);
      instance.focus();
    },
    markFailures: createFailureMarker(models),
    scrollTo: (top) => instance.setScrollTop(top),
    format: async () => instance.getAction('editor.action.formatDocument')?.run(),
    focus: () => instance.focus(),
    leave() {
      tabs.leave();
      return { views: Object.fromEntries(views), top: instance.getScrollTop() };
    },
    dispose() {
      stopWatching();
      instance.dispose();
      models.dispose();
      frame.remove();
    },
  };
}

/** On a phone, two more letters a line are worth more than folding; `code.css` prints code with the same gutter. */
const gutterOptions = (host: HTMLElement): editor.IEditorOptions =>
  host.clientWidth < 30 * parseFloat(getComputedStyle(document.documentElement).fontSize)
    ? { lineNumbersMinChars: 3, lineDecorationsWidth: 12, folding: false }
    : { lineNumbersMinChars: 3, lineDecorationsWidth: 12 };

/** So many lines are coloured before the editor is shown; it goes on with the others by itself. */
const eagerlyHighlightedLines = 200;

/** Colours the beginning of a text line by line, so that the page stays quick: the first one compiles the whole grammar. */
async function highlightFirstLines(monaco: Monaco, model: editor.ITextModel | undefined): Promise<void> {
  for (let line = 1; line <= Math.min(model?.getLineCount() ?? 0, eagerlyHighlightedLines); line += 1) {
    if (!model || model.isDisposed()) return;
    monaco.editor.colorizeModelLine(model, line);
    if (line % 10 === 1) await new Promise((resolve) => setTimeout(resolve));
  }
}

/** Switches between models as tabs do: each comes back as it was left, which `views` holds by path. */
function createTabs(
  instance: editor.IStandaloneCodeEditor,
  modelOf: (path: string) => editor.ITextModel | undefined,
  views: Map<string, editor.ICodeEditorViewState | null>,
) {
  let shown: string | undefined;
  const leave = (): void => {
    if (shown !== undefined && instance.getModel()) views.set(shown, instance.saveViewState());
  };
  return {
    leave,
    show(path: string): void {
      const next = modelOf(path);
      if (!next || next === instance.getModel()) return;
      leave();
      shown = path;
      instance.setModel(next);
      instance.updateOptions({ ariaLabel: path });
      const view = views.get(path);
      if (view) instance.restoreViewState(view);
    },
  };
}
