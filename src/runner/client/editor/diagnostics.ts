import type { editor } from 'monaco-editor/editor';
import { describeUnclosedBlock, findUnclosedBlock } from '../../../grading/compile/unclosed-block.ts';
import type { FileModels } from './models.ts';
import type { Monaco } from './set-up.ts';

/** A compiler error or warning. `line` and `column` are 1-based. */
export interface Diagnostic {
  path: string;
  line: number;
  column: number;
  message: string;
  kind: 'error' | 'warning';
}

/** TypeScript's advice to install a package of types cannot be followed on the page. */
const installAdvice = / Do you need to install type definitions.*/s;

/** Calls `onChange` with the diagnostics of all files whenever they change. Returns a function that unsubscribes. */
export function watchDiagnostics(
  monaco: Monaco,
  models: FileModels,
  onChange: (diagnostics: readonly Diagnostic[]) => void,
): () => void {
  const { Error: error, Warning: warning } = monaco.MarkerSeverity;
  const list = (): Diagnostic[] =>
    models.all().flatMap(([path, { uri }]) =>
      monaco.editor
        .getModelMarkers({ resource: uri })
        .filter(({ severity }) => severity >= warning)
        .map(({ startLineNumber: line, startColumn: column, message, severity }) => ({
          path,
          line,
          column,
          message: message.replace(installAdvice, ''),
          kind: severity === error ? ('error' as const) : ('warning' as const),
        }))
        .sort((a, b) => a.line - b.line || a.column - b.column),
    );
  const subscription = monaco.editor.onDidChangeMarkers(() => {
    for (const [, model] of models.all()) markMissingBrace(monaco, model);
    onChange(list());
  });
  return () => subscription.dispose();
}

/** A missing `}` causes dozens of errors in the lines after it. This replaces them with one, at its `{`. */
function markMissingBrace(monaco: Monaco, model: editor.ITextModel): void {
  const owner = 'typescript';
  const { Error: severity } = monaco.MarkerSeverity;
  const markers = monaco.editor.getModelMarkers({ resource: model.uri, owner });
  const hasError = markers.some((marker) => marker.severity === severity);
  const block = hasError ? findUnclosedBlock(model.getValue()) : undefined;
  if (!block) return;
  const message = describeUnclosedBlock(block);
  if (markers.length === 1 && markers[0]?.message === message) return;
  const { line, column } = block;
  const range = { startLineNumber: line, startColumn: column, endLineNumber: line, endColumn: column + 1 };
  monaco.editor.setModelMarkers(model, owner, [{ ...range, message, severity }]);
}

/** Longer than Monaco's delay, so that the open file is checked first. */
const hiddenFilesDelayMs = 800;

/** After each edit, checks the files that are not open, since they may import the edited one. Returns a function that stops. */
export function checkHiddenFiles({ typeChecker }: Monaco, models: FileModels): () => void {
  // One file at a time, so that a completion never waits for all of them.
  const check = async (signal: AbortSignal): Promise<void> => {
    for (const [, model] of models.all()) {
      if (signal.aborted) return;
      if (model.getLanguageId() === 'typescript' && !model.isAttachedToEditor())
        await typeChecker.checkFile(model, signal);
    }
  };
  return models.checkAfterChanges(check, hiddenFilesDelayMs);
}
