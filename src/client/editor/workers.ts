import editorUrl from 'monaco-editor/editor/editor.worker?worker&url';
import typeScriptUrl from 'monaco-editor/language/typescript/ts.worker?worker&url';
import { loadWithRetry } from '../loading/load-with-retry.ts';
import { workerFile } from './worker-file.ts';

const [editorFile, typeScriptFile] = [workerFile(editorUrl), workerFile(typeScriptUrl)];
const troubles = new EventTarget();

/** Calls back with why the type checker is missing, and with undefined once it has come. The function that comes back ends it. */
export function watchChecker(onTrouble: (trouble: string | undefined) => void): () => void {
  const listen = (event: Event): void => onTrouble((event as CustomEvent<string | null>).detail ?? undefined);
  troubles.addEventListener('typescript', listen);
  return () => troubles.removeEventListener('typescript', listen);
}

/** Tells Monaco where its Workers are; they start when the first model is made, not before. */
export function provideWorkers(): void {
  globalThis.MonacoEnvironment = { getWorker: (_id, label) => startWorker(label) };
}

/** Monaco asks once and does without a Worker that fails, so it is given one whose file has come. */
async function startWorker(label: string): Promise<Worker> {
  const say = (detail?: string): void => void troubles.dispatchEvent(new CustomEvent(label, { detail }));
  const url = await loadWithRetry(
    'The type checker',
    label === 'typescript' ? typeScriptFile : editorFile,
    say,
  );
  if (url === undefined) throw new Error(`Monaco has no Worker for ${label}.`);
  say();
  // Monaco may want its own Worker days later, when the host has only one that does not fit.
  editorFile().catch(() => undefined);
  return new Worker(url, { type: 'module', name: label });
}
