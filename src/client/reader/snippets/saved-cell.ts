import { fingerprint } from '../../../domain/fingerprint.ts';
import { siteBase } from '../../../domain/site/url.ts';
import { localItems, tryStorage } from '../../../browser/storage/course-storage.ts';
import {
  editedCellsIn,
  editOf,
  isGoalMet,
  markGoalMet,
  saveEdit,
} from '../../../browser/storage/progress/cells.ts';
import { firstPathOf } from '../../../browser/storage/progress/former-lessons.ts';
import { progressStorage } from '../../../browser/storage/progress/progress-storage.ts';
import { textItem } from '../../../browser/storage/stored-item.ts';
import { queryRequired } from '../query-required.ts';

/** What is stored of a snippet or SQL cell. No method throws. */
export interface SavedCell {
  id: string;
  original: string;
  /** The reader's text, or else the original. */
  read(): string;
  save(text: string): void;
  isGoalMet(): boolean;
  markGoalMet(): void;
}

/** The lesson's first ID, or the path of another page. */
const page = firstPathOf(
  document.querySelector<HTMLElement>('.lesson')?.dataset.lesson ??
    location.pathname.slice(siteBase.length).replace(/\/$/, ''),
);

/** The page's cells by ID, in order. */
const cells = new Map<string, HTMLElement>();

/** A cell is known by its code and goal, so its edit follows it when it moves, and never appears in another cell. */
export function openSavedCell(element: HTMLElement): SavedCell {
  const original = queryRequired(element, '.astro-code').textContent;
  const position = cells.size;
  let id = `${page}/${fingerprint({ original, goal: element.dataset.goal ?? '' })}`;
  while (cells.has(id)) id += '+';
  cells.set(id, element);
  const goal = `${page}/${element.dataset.goalId ?? ''}`;
  const cell: SavedCell = {
    id,
    original,
    read: () => tryStorage(() => editOf(progressStorage, id))?.text ?? original,
    save(text) {
      if (text === cell.read()) return;
      const edit = text === original ? undefined : { position, text };
      tryStorage(() => saveEdit(progressStorage, id, edit, new Date()));
    },
    isGoalMet: () => tryStorage(() => isGoalMet(progressStorage, goal)) ?? false,
    markGoalMet: () => tryStorage(() => markGoalMet(progressStorage, goal, new Date())),
  };
  adoptTabDraft(cell);
  return cell;
}

/** Earlier releases kept an edit only in its tab. */
function adoptTabDraft(cell: SavedCell): void {
  const draft = textItem('snippet', `${firstPathOf(location.pathname)}:${cell.original}`);
  const text = draft.read();
  if (text === undefined) return;
  if (cell.read() === cell.original) cell.save(text);
  if (cell.read() !== cell.original) draft.write(undefined);
}

/** Shows each edit of a cell that a release has changed, folded, below the cell that is now in its place. */
export function showEarlierEdits(): void {
  const elements = [...cells.values()];
  for (const id of tryStorage(() => editedCellsIn(localItems, page)) ?? []) {
    const edit = cells.has(id) ? undefined : editOf(progressStorage, id);
    if (!edit) continue;
    const details = document.createElement('details');
    details.className = 'earlier-edit';
    details.innerHTML = `<summary>This code has changed since you edited it. Show your version</summary>
      <pre></pre><button type="button" class="button">Discard my version</button>`;
    queryRequired(details, 'pre').textContent = edit.text;
    const element = elements[edit.position] ?? elements.at(-1);
    queryRequired(details, 'button').addEventListener('click', () => {
      tryStorage(() => saveEdit(progressStorage, id, undefined, new Date()));
      details.remove();
      element?.querySelector('button')?.focus();
    });
    element?.append(details);
  }
}
