import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { useWidget } from '../../../figures/parts/use-widget.ts';
import { retryDelayMs } from '../../../client/storage/open.ts';
import type { OwnKata } from '../../model/own-kata.ts';
import { journalUnsavedSheets, saveSheet, listSheets } from './saved-sheets.ts';
import { firstProblem, sheetKnobs } from '../sheet.ts';
import type { Sheet } from '../sheet-link.ts';
import { useUndo, type Undoable } from '../use-undo.ts';

const saveDelayMs = 400;

export interface SheetEditor {
  widget: Undoable<ReturnType<typeof sheetKnobs>>;
  /** Changes the design, unless it could not run then: `problem` says why. `what` joins changes that are undone as one. */
  edit: (next: Partial<Sheet>, undoKey: string, incident?: number) => boolean;
  problem: string | undefined;
  /** The learner's designs that are stored. */
  saved: readonly (readonly [id: string, sheet: Sheet])[];
  open: (id: string) => void;
  /** Begins a new one with this. */
  create: (sheet: Sheet) => void;
  /** Takes the present one out of the store. */
  remove: () => void;
  /** The id of the present one; undefined if it is not stored, like one that came by a link. */
  currentId: string | undefined;
  status: string;
}

/** A design of the reader's own: changed, undone, and stored as soon as it is changed. */
export function useSheet(katas: readonly OwnKata[]): SheetEditor {
  const [problem, setProblem] = useState<string>();
  const [saved, setSaved] = useState<SheetEditor['saved']>([]);
  const [currentId, setCurrentId] = useState<string>();
  const [status, setStatus] = useState('');
  const stored = useRef('');
  const knobs = useMemo(() => sheetKnobs(katas), [katas]);
  // A design that comes by a link must not be stored over the one that was open.
  const linked = useWidget('sheet', knobs, {}, () => {
    flush.current();
    setCurrentId(undefined);
    setStatus('');
  });
  const widget = useUndo(linked, () => setProblem(undefined));
  const { state, set } = widget;

  const refresh = (): Promise<void> => listSheets().then(setSaved);
  useEffect(() => void refresh().catch(() => undefined), []);

  const retryTimer = useRef(0);
  const save = (id: string, sheet: Sheet | undefined): void => {
    clearTimeout(retryTimer.current);
    saveSheet(id, sheet).then(
      () => {
        setStatus(sheet ? 'Saved in this browser.' : 'Deleted.');
        refresh().catch(() => undefined);
      },
      () => {
        setStatus('Not saved yet: this browser’s storage is full or fails. It is tried again by itself.');
        retryTimer.current = window.setTimeout(() => {
          save(id, sheet);
        }, retryDelayMs);
      },
    );
  };
  // Whatever changes a stored design, undoing included, is stored.
  const flush = useRef((): void => undefined);
  flush.current = () => {
    const text = JSON.stringify(state.sheet);
    if (currentId === undefined || text === stored.current) return;
    stored.current = text;
    save(currentId, state.sheet);
  };
  useEffect(() => {
    const timer = setTimeout(() => flush.current(), saveDelayMs);
    return () => clearTimeout(timer);
  }, [currentId, state.sheet]);
  useEffect(() => saveOnLeaving(() => flush.current()), []);

  const show = (id: string | undefined, sheet: Sheet): void => {
    flush.current();
    stored.current = id === undefined ? '' : JSON.stringify(sheet);
    widget.clearHistory();
    setProblem(undefined);
    setCurrentId(id);
    setStatus('');
    set({ sheet });
  };
  return {
    widget,
    edit: (next, undoKey, incident = state.incident) => {
      const sheet = { ...state.sheet, ...next };
      const invalid = firstProblem(sheet);
      setProblem(invalid);
      if (invalid) return false;
      if (currentId === undefined) setCurrentId(`design-${Date.now().toString(36)}`);
      widget.change({ sheet, incident }, undoKey);
      return true;
    },
    problem,
    saved,
    open: (id) => {
      const found = saved.find(([other]) => other === id);
      if (found) show(id, found[1]);
    },
    create: (sheet) => {
      show(undefined, sheet);
    },
    remove: () => {
      if (currentId !== undefined) save(currentId, undefined);
      setCurrentId(undefined);
    },
    currentId,
    status,
  };
}

/** Calls `flush` when the page is hidden or unloaded. Returns a function that removes the listeners. */
function saveOnLeaving(flush: () => void): () => void {
  const controller = new AbortController();
  const { signal } = controller;
  // A field commits its text when it loses the focus.
  const commitField = (): void => document.querySelector<HTMLElement>('input:focus')?.blur();
  const onPageHide = (): void => {
    flush();
    journalUnsavedSheets(); // The page may be gone before IndexedDB commits.
  };
  addEventListener('beforeunload', commitField, { signal });
  addEventListener('visibilitychange', flush, { signal });
  addEventListener('pagehide', onPageHide, { signal });
  return () => controller.abort();
}
