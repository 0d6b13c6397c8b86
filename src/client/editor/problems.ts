import type { FileModels } from './models.ts';
import type { Monaco } from './set-up.ts';

/** What the compiler has to say of a place; lines and columns count from 1. */
export interface Problem {
  path: string;
  line: number;
  column: number;
  message: string;
  kind: 'error' | 'warning';
}

/** Calls back with the problems of all files whenever they change. The function that comes back ends it. */
export function watchDiagnostics(
  monaco: Monaco,
  models: FileModels,
  onChange: (problems: readonly Problem[]) => void,
): () => void {
  const { Error: error, Warning: warning } = monaco.MarkerSeverity;
  const list = (): Problem[] =>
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
        .sort((one, other) => one.line - other.line || one.column - other.column),
    );
  const watching = monaco.editor.onDidChangeMarkers(() => onChange(list()));
  return () => watching.dispose();
}
