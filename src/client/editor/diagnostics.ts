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
          message,
          kind: severity === error ? ('error' as const) : ('warning' as const),
        }))
        .sort((a, b) => a.line - b.line || a.column - b.column),
    );
  const subscription = monaco.editor.onDidChangeMarkers(() => onChange(list()));
  return () => subscription.dispose();
}
