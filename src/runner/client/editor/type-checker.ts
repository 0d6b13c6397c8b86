import { editor, MarkerSeverity, Range, type IDisposable, type Uri } from 'monaco-editor/editor';
import {
  getTypeScriptWorker,
  type Diagnostic,
  type typescriptDefaults,
} from 'monaco-editor/languages/features/typescript/register';
import { configureCompiler } from './compiler-options.ts';
import { classifyError, missingAnnotationCodes } from './plain-javascript.ts';

/** The globals of a runtime: the files of TypeScript's libraries, and the text of further declarations. */
interface Globals {
  lib: readonly string[];
  declarations: string;
}

/** Controls the diagnostics of all editors on the page. */
export type TypeChecker = ReturnType<typeof createTypeChecker>;

/** Monaco can ignore errors only by their code, so this rewrites the marks that it has just set. */
function relaxErrors(resource: Uri): void {
  const owner = 'typescript';
  const model = editor.getModel(resource);
  if (!model) return;
  const markers = editor.getModelMarkers({ resource, owner });
  if (markers.length === 0) return;
  const files = editor.getModels().filter((each) => each.getLanguageId() === owner);
  const all = Object.fromEntries(files.map((file) => [file.uri.path, file.getValue()]));
  const sources = { own: model.getValue(), all };
  const relaxed = markers.flatMap((marker) => {
    const kind =
      marker.severity === MarkerSeverity.Error ? classifyError(marker.message, sources) : undefined;
    if (kind === 'hidden') return [];
    return [kind === 'hint' ? { ...marker, severity: MarkerSeverity.Hint } : marker];
  });
  if (markers.some((marker) => !relaxed.includes(marker))) editor.setModelMarkers(model, owner, relaxed);
}

/** An error's text as Monaco writes it for the open file: each cause on a line of its own. */
function flattenMessage(message: Diagnostic['messageText'], indent = ''): string {
  if (typeof message === 'string') return message;
  const causes = (message.next ?? []).map((cause) => flattenMessage(cause, `${indent}  `));
  return [indent + message.messageText, ...causes].join('\n');
}

/** Monaco's setters for options restart the compiler's Worker, which takes seconds, so this avoids them. */
export function createTypeChecker(defaults: typeof typescriptDefaults) {
  defaults.getDiagnosticsOptions().diagnosticCodesToIgnore = missingAnnotationCodes;
  let checks = 0;
  let relaxing: IDisposable | undefined;
  const recheck = (): void => {
    checks += 1;
    // A changed library makes Monaco check all files.
    defaults.addExtraLib(`// ${checks}`, 'file:///recheck.d.ts');
  };
  return {
    /** Checks every file again. On its own, Monaco checks only the file that changed, not those that import it. */
    recheck,
    /** Marks one file's errors. Unlike `recheck`, it does not clear every mark first, which would flicker. */
    async checkFile(model: editor.ITextModel, signal: AbortSignal): Promise<void> {
      if (defaults.getDiagnosticsOptions().noSemanticValidation) return;
      const getWorker = await getTypeScriptWorker();
      const worker = await getWorker(model.uri);
      // The Worker can take seconds to start, and throws if the file has been deleted since.
      if (signal.aborted) return;
      const name = model.uri.toString();
      const errors = await Promise.all([
        worker.getSyntacticDiagnostics(name),
        worker.getSemanticDiagnostics(name),
      ]);
      if (signal.aborted || model.isAttachedToEditor()) return;
      const reported = errors.flat().filter(({ code }) => !missingAnnotationCodes.includes(code));
      const markers = reported.map(({ start = 0, length = 1, messageText }) => ({
        ...Range.fromPositions(model.getPositionAt(start), model.getPositionAt(start + length)).toJSON(),
        message: flattenMessage(messageText),
        severity: MarkerSeverity.Error,
      }));
      editor.setModelMarkers(model, 'typescript', markers);
    },
    /** Adds a file that code can import, and that no editor shows. */
    addFile: (uri: string, text: string): IDisposable => defaults.addExtraLib(text, uri),
    /** Syntax errors are always shown. */
    showTypeErrors(isOn: boolean): void {
      const options = defaults.getDiagnosticsOptions();
      if (!options.noSemanticValidation === isOn) return;
      options.noSemanticValidation = !isOn;
      options.noSuggestionDiagnostics = !isOn;
      recheck();
    },
    /** An implicit `any` is never an error. This also accepts the other things that only an annotation would fix. */
    allowPlainJavaScript(): void {
      relaxing ??= editor.onDidChangeMarkers((resources) => resources.forEach(relaxErrors));
    },
    /** Replaces a Worker's globals. Call it before the first editor is created, or the compiler restarts. */
    setGlobals({ lib, declarations }: Globals): void {
      if (defaults.getCompilerOptions()['lib'] === lib) return;
      configureCompiler(defaults, lib);
      defaults.addExtraLib(declarations, 'file:///globals.d.ts');
    },
  };
}
