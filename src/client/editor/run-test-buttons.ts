import type { editor } from 'monaco-editor/editor';
import { findTests } from './find-tests.ts';

/** Written behind the first line of each test; a click on it runs that test alone. */
const runButton: editor.InjectedTextOptions = { content: '  ▷', inlineClassName: 'run-test' };

/**
 * Marks the tests of the file that is shown, and adds a command for the one at the caret to the editor's menu.
 * `onRun` is told the name of a test, as `findTests` gives it.
 */
export function addRunTestButtons(
  instance: editor.IStandaloneCodeEditor,
  isTestFile: () => boolean,
  onRun: (name: string) => void,
): void {
  const marks = instance.createDecorationsCollection();
  const inTests = instance.createContextKey<boolean>('lockstep.tests', false);
  const tests = () => (isTestFile() ? findTests(instance.getValue()) : []);
  const runAt = (line = 0): void => {
    const found = tests().findLast((test) => test.line <= line);
    if (found) onRun(found.name);
  };
  const update = (): void => {
    inTests.set(isTestFile());
    marks.set(
      tests().map(({ line }) => {
        const column = instance.getModel()?.getLineMaxColumn(line) ?? 1;
        const range = { startLineNumber: line, endLineNumber: line, startColumn: column, endColumn: column };
        return { range, options: { after: runButton, showIfCollapsed: true } };
      }),
    );
  };
  instance.onDidChangeModel(update);
  instance.onDidChangeModelContent(update);
  // At mouse-up, the pointer belongs to the whole editor.
  instance.onMouseDown(({ target }) => {
    if (target.element?.classList.contains('run-test')) runAt(target.position?.lineNumber);
  });
  instance.addAction({
    id: 'lockstep.run-test',
    label: 'Run Only This Test',
    precondition: 'lockstep.tests',
    contextMenuGroupId: '0_run',
    run: () => runAt(instance.getPosition()?.lineNumber),
  });
}
