import type { Failure } from '../../../domain/report.ts';
import { plural } from '../../../domain/text.ts';
import type { SnippetResult } from '../../../grading/core/snippet.ts';
import { loadWithRetry } from '../../../browser/loading/load-with-retry.ts';
import { onErased } from '../../../browser/storage/erasure.ts';
import { SnippetOutput } from './snippet-output.ts';
import { queryRequired } from '../query-required.ts';
import { openSavedCell, showEarlierEdits, type SavedCell } from './saved-cell.ts';
import { SnippetEditing } from './snippet-editing.ts';
import { loadRunner } from './lazy-tools.ts';

/** A runnable snippet, which becomes an editor on a click or key press. The markup is in `RunnableFrame.astro`. */
class RunnableCode extends HTMLElement {
  #editing: SnippetEditing | undefined;
  #saved: SavedCell | undefined;
  #running: AbortController | undefined;
  #output: SnippetOutput | undefined;

  connectedCallback(): void {
    if (this.#editing) return; // The element was only moved: keep its text and output.
    this.#saved = openSavedCell(this);
    const editing = new SnippetEditing(this, this.#saved);
    this.#editing = editing;
    this.#output = new SnippetOutput(queryRequired(this, '.runnable-output [role=log]'));
    this.#button('run').addEventListener('click', () => void this.#run());
    this.#button('stop').addEventListener('click', () => this.#running?.abort());
    this.#button('reset').addEventListener('click', () => {
      this.#reset();
      this.#button('run').focus();
    });
    this.querySelector('[data-do=reset-data]')?.addEventListener('click', () => this.#resetData());
    this.addEventListener('keydown', (event) => this.#onRunKeys(event), { capture: true });
    this.addEventListener('keyup', () => requestAnimationFrame(() => revealCaret(this)));
    onErased(() => this.#reset());
    addEventListener('beforeunload', (event) => editing.hasUnsavedText && event.preventDefault());
    for (const kind of ['storage', 'pageshow', 'focus'])
      addEventListener(kind, () => {
        editing.followStorage();
        this.#showGoal();
      });
    this.#showGoal();
    const label = queryRequired(this, '.runnable-state').firstChild;
    if (editing.text !== this.#saved.original) label?.replaceWith('Recorded output of the original code');
  }

  #showGoal(): void {
    this.querySelector('.goal-met')?.toggleAttribute('hidden', !this.#saved?.isGoalMet());
  }

  #showVerdict(html: string): void {
    const verdict = this.querySelector('[data-verdict]');
    if (verdict) verdict.innerHTML = html;
  }

  #onRunKeys(event: KeyboardEvent): void {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    event.stopPropagation();
    void this.#run();
  }

  #reset(): void {
    this.#running?.abort();
    this.#running = undefined;
    delete this.dataset.hasData;
    delete this.dataset.hasRun;
    this.#showVerdict('');
    this.#editing?.reset();
    this.#output?.restore();
    this.#setState('Recorded output', false);
  }

  async #run(): Promise<void> {
    this.#running?.abort();
    const { signal } = (this.#running = new AbortController());
    this.#setState('Running…', true);
    await (this.dataset.sql ? this.#runSql(signal) : this.#runProgram(signal));
  }

  async #runSql(signal: AbortSignal): Promise<void> {
    const text = this.#editing?.text ?? '';
    let message = '';
    const showState = (state: string): void => {
      if (signal.aborted) return;
      message = state;
      this.#setState(message, true);
    };
    this.#output?.keepWhileBusy();
    const tools = await loadWithRetry('PostgreSQL', () => import('./sql-cell.ts'), showState, signal);
    const outcome = await tools?.runCell(this, text, showState, signal);
    if (signal !== this.#running?.signal) return;
    if (outcome?.isGoalMet) this.#saved?.markGoalMet();
    this.#showGoal();
    this.#output?.showHtml(outcome?.html ?? '');
    if (this.#editing?.text === text) this.#editing.editor?.markErrors(outcome?.errors ?? []);
    this.#setState(signal.aborted ? (tools?.stoppedState ?? 'Stopped') : (outcome?.state ?? message), false);
  }

  /** Unlike `#reset`, keeps the reader's text. */
  #resetData(): void {
    this.#running?.abort();
    this.#running = undefined;
    delete this.dataset.hasData;
    this.#output?.showHtml('');
    this.#setState('The lesson’s data is restored', false);
  }

  async #runProgram(signal: AbortSignal): Promise<void> {
    // The output keeps its height while it is empty, so that the buttons and the page do not jump.
    const panel = queryRequired(this, '.runnable-output');
    panel.style.minHeight = `${panel.offsetHeight}px`;
    this.#output?.begin();
    this.#showVerdict('');
    this.dataset.hasRun = '';
    const text = this.#editing?.text ?? '';
    const { failure, goal } = await this.#execute(text, signal);
    panel.style.minHeight = '';
    if (signal !== this.#running?.signal) return; // Another run has started, or the code was reset.
    this.#output?.end(failure && { level: 'error', text: formatFailure(failure) });
    if (goal?.isMet) this.#saved?.markGoalMet();
    this.#showGoal();
    this.#showVerdict(goal?.html ?? '');
    if (this.#editing?.text === text) this.#editing.editor?.markErrors(errorMarks(failure, text));
    revealCaret(this);
    const lines = plural(this.#output?.count ?? 0, 'line');
    this.#setState(
      signal.aborted ? `Stopped after ${lines}` : failure ? 'The program failed' : `It printed ${lines}`,
      false,
    );
  }

  async #execute(text: string, signal: AbortSignal): Promise<SnippetResult> {
    let message = '';
    const showError = (error: string): void => this.#setState((message = error), true);
    const run = await loadWithRetry('The code runner', loadRunner, showError, signal);
    if (!run) return signal.aborted ? {} : { failure: { kind: 'crash', message } };
    if (message) this.#setState('Running…', true);
    const result = await run(
      text,
      this.dataset.suite,
      (line) => signal.aborted || this.#output?.add(line),
      signal,
    );
    return signal.aborted ? {} : result;
  }

  #setState(state: string, running: boolean): void {
    const label = queryRequired(this, '.runnable-state');
    if (label.textContent !== state) label.textContent = state; // Screen readers would repeat it.
    const stop = this.#button('stop');
    if (!running && stop === document.activeElement) this.#button('run').focus();
    stop.hidden = !running;
  }

  #button(name: 'run' | 'stop' | 'reset'): HTMLButtonElement {
    return queryRequired(this, `[data-do=${name}]`);
  }
}

function formatFailure({ kind, message, location, why = '' }: Failure): string {
  // The engine's message would speak of a test.
  if (kind === 'timeout') return `The program did not finish in time, and was stopped.\n${why}`;
  return location ? `${message} (line ${location.line})` : message;
}

/** Where to underline a failure in `text`. The editor shows no line numbers. */
function errorMarks(failure: Failure | undefined, text: string): { offset: number; message: string }[] {
  if (!failure?.location) return [];
  const { line, column } = failure.location;
  const linesAbove = text.split('\n').slice(0, line - 1);
  const lineStart = linesAbove.reduce((sum, above) => sum + above.length + 1, 0);
  return [{ offset: lineStart + column - 1, message: failure.message }];
}

/** Scrolls the page if the caret of a cell's editor is behind the bar, which a goal pins to the bottom of the window. */
function revealCaret(cell: HTMLElement): void {
  const caret = cell.querySelector('.monaco-editor.focused .cursor')?.getBoundingClientRect();
  const bar = cell.querySelector('.runnable-bar')?.getBoundingClientRect();
  if (!caret || !bar || caret.bottom <= bar.top) return;
  scrollBy({ top: caret.bottom + caret.height - bar.top, behavior: 'instant' });
}

customElements.define('runnable-code', RunnableCode);
showEarlierEdits();
