import { useState } from 'preact/hooks';

/** The views of the work, beside the side panel. */
export type View = 'diagram' | 'code';

/** Which of the editor's panes are shown. */
export interface Panes {
  /** The tab of the side panel. */
  tab: string;
  view: View;
  /** The tab or view that was chosen last. A narrow screen has room only for this one. */
  front: string;
  show: (id: string) => void;
}

export function isView(id: string): id is View {
  return id === 'diagram' || id === 'code';
}

export function usePanes(initial: Omit<Panes, 'show'>): Panes {
  const [shown, setShown] = useState(initial);
  const show = (id: string): void => {
    const change = isView(id) ? { view: id } : { tab: id };
    setShown((before) => ({ ...before, ...change, front: id }));
  };
  return { ...shown, show };
}
