import type { editor } from 'monaco-editor/editor';
import type * as lsp from 'vscode-languageserver-types';
import type { FileModels } from '../models.ts';
import type { Monaco } from '../set-up.ts';
import { documentOf, type LanguageServer } from './language-server.ts';
import { registerProviders, toRange, type RequestAt } from './providers.ts';
import { messageOf, severityOf } from './rules.ts';

const markerOwner = 'python';
/** As for TypeScript, so that a line is not marked while it is being typed. */
const debounceMs = 500;

/** Gives an editor's Python files the server's features. Returns a function that removes them. */
export function attachLanguageServer(
  monaco: Monaco,
  models: FileModels,
  server: LanguageServer,
  showsTypeErrors: boolean,
): () => void {
  const pythonModels = (): ReturnType<FileModels['all']> =>
    models.all().filter(([, model]) => model.getLanguageId() === 'python');

  function sendFiles(): void {
    server.setFiles(Object.fromEntries(pythonModels().map(([path, model]) => [path, model.getValue()])));
  }

  function toMarkers(diagnostic: lsp.Diagnostic): editor.IMarkerData[] {
    const severity = severityOf(diagnostic, showsTypeErrors);
    if (severity === undefined) return [];
    return [
      {
        ...toRange(diagnostic.range),
        message: messageOf(diagnostic),
        severity: monaco.MarkerSeverity[severity],
      },
    ];
  }

  /** An edit can fix or break any file that imports the edited one, so all are checked, the visible one first. */
  async function check(signal: AbortSignal): Promise<void> {
    if (signal.aborted) return;
    sendFiles();
    const inOrder = pythonModels().toSorted(
      ([, a], [, b]) => Number(b.isAttachedToEditor()) - Number(a.isAttachedToEditor()),
    );
    for (const [path, model] of inOrder) {
      const diagnostics = (await server.diagnose(path)) ?? [];
      if (signal.aborted) return;
      monaco.editor.setModelMarkers(model, markerOwner, diagnostics.flatMap(toMarkers));
    }
  }

  const requestAt: RequestAt = (method, model, { lineNumber, column }, context) => {
    const [path] = pythonModels().find(([, own]) => own === model) ?? [];
    // The models of a diff are not in the workspace.
    if (path === undefined) return Promise.resolve(null);
    sendFiles();
    const position = { line: lineNumber - 1, character: column - 1 };
    return server.request(method, { textDocument: documentOf(path), position, context });
  };

  const definitions = monaco.languages.registerDefinitionProvider('python', {
    async provideDefinition(model, position) {
      const found = (await requestAt<lsp.Location[]>('textDocument/definition', model, position)) ?? [];
      return found.flatMap(({ uri, range }) => {
        const [, target] = pythonModels().find(([path]) => documentOf(path).uri === uri) ?? [];
        return target ? [{ uri: target.uri, range: toRange(range) }] : [];
      });
    },
  });
  const providers = [...registerProviders(monaco, server, requestAt), definitions];
  const stopChecking = models.checkAfterChanges(check, debounceMs, true);
  return () => {
    stopChecking();
    for (const provider of providers) provider.dispose();
    monaco.editor.removeAllMarkers(markerOwner);
  };
}
