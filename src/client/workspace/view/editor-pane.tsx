import { effect } from '@preact/signals';
import { useEffect, useRef, useState } from 'preact/hooks';
import { loadMonaco } from '../../editor/load.ts';
import { watchChecker } from '../../editor/workers.ts';
import { createWorkspaceEditor, type WorkspaceEditor } from '../../editor/workspace-editor.ts';
import type { Place } from '../page/printed.ts';
import type { Workspace } from '../state/workspace.ts';
import { failureMarksOf } from '../verdict/stages.ts';
import { PrintedCode } from './printed-code.tsx';
import { tabId } from './tabs.tsx';
import { useLazy } from '../../loading/use-lazy.ts';

/** The code: printed at first, then in Monaco; or the reason why that is not there. */
export function EditorPane({ workspace }: { workspace: Workspace }) {
  const host = useRef<HTMLDivElement>(null);
  const printed = useRef<HTMLDivElement>(null);
  const pointed = useRef<Place>();
  const [problem, setProblem] = useState<string>();
  const { loaded, error: trouble = problem } = useLazy('The editor', loadMonaco);
  useEffect(() => watchChecker(setProblem), []);
  useEffect(() => {
    if (!loaded) return undefined;
    let ended = false;
    let detach: (() => void) | undefined;
    attachEditor(host.current as HTMLDivElement, workspace).then(
      (found) => {
        if (ended) return found();
        detach = found;
        goOn(workspace, printed.current, pointed.current);
      },
      (error: unknown) => setProblem(`The editor could not be started. ${(error as Error).message}`),
    );
    return () => {
      ended = true;
      detach?.();
    };
  }, [workspace, loaded]);
  return (
    <div class="editor" id="editor" role="tabpanel" aria-labelledby={tabId(workspace.layout.shown.value)}>
      <div class="editor-host" ref={host} />
      {!workspace.editor.value && (
        <PrintedCode workspace={workspace} place={printed} onPoint={(place) => (pointed.current = place)} />
      )}
      {trouble && (
        <p class="trouble" role="status">
          {trouble}
        </p>
      )}
    </div>
  );
}

/** Shows in the editor what was seen in print, and puts the caret where somebody has pointed to. */
function goOn({ editor, layout }: Workspace, printed: HTMLElement | null, place: Place | undefined): void {
  const code = printed?.querySelector('pre');
  if (code) editor.value?.scrollTo(code.scrollTop);
  if (place) editor.value?.reveal(layout.shown.value, place.line, place.column);
  else if (code && code === document.activeElement) editor.value?.focus();
}

/** Creates the editor and ties it to the workspace; the function that comes back unties and ends it. */
async function attachEditor(host: HTMLElement, workspace: Workspace): Promise<() => void> {
  const { kata, text, layout, leftBehind } = workspace;
  const editor = await createWorkspaceEditor(host, {
    root: `katas/${kata.slug}`,
    files: text.session.value.files,
    shown: layout.shown.value,
    onChange: (path, content) => text.autosave.edit(path, content),
    onProblems: (problems) => (workspace.problems.value = problems),
    left: leftBehind.read(),
    onRunTest: (path, name) => void workspace.grade('run', { stage: path, id: `${path} › ${name}` }),
  });
  const ends: (() => void)[] = [
    effect(() => editor.adopt(text.adopted.value)),
    effect(() => editor.show(layout.shown.value)),
    effect(() => markFailures(editor, workspace)),
  ];
  workspace.editor.value = editor;
  ends.push(leftBehind.follow(editor.leave));
  return () => {
    workspace.editor.value = undefined;
    for (const end of ends) end();
    editor.dispose();
  };
}

/** Shows the failures of the verdict that is on the page. */
function markFailures(editor: WorkspaceEditor, { verdicts, layout }: Workspace): void {
  const verdict = verdicts.stored.value[layout.results.value];
  editor.markFailures(verdict && !verdicts.grading.value ? failureMarksOf(verdict.report) : []);
}
