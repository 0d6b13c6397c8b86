import { signal, type ReadonlySignal, type Signal } from '@preact/signals';
import { jsonItem } from '../../storage/stored-item.ts';
import { isBoolean, oneOf, persistedSignal, within } from './persisted-signal.ts';

/** A narrow screen shows one pane at a time. */
export const panes = ['brief', 'figure', 'code', 'results', 'requests'] as const;
export type Pane = (typeof panes)[number];

export const paneNames: Record<Pane, string> = {
  brief: 'Brief',
  figure: 'Figure',
  code: 'Code',
  results: 'Results',
  requests: 'Requests',
};

/** The panes that can be beside the code on a wide screen. */
export const sides = ['brief', 'figure', 'requests'] as const;
export type Side = (typeof sides)[number];

/** The results of the learner's own tests, or of the hidden tests. */
export type ResultsView = 'run' | 'submit';

export const briefRange = { min: 20, max: 65 };
export const codeRange = { min: 15, max: 85 };

/** The page's layout. It is stored, except for what depends on the window's size. */
export interface Layout {
  pane: Signal<Pane>;
  side: Signal<Side>;
  /** The panes that this kata has. */
  panes: readonly Pane[];
  sides: readonly Side[];
  results: Signal<ResultsView>;
  /** Whether a wide screen shows the results below the code. False until there are results. */
  resultsOpen: Signal<boolean>;
  activeFile: Signal<string>;
  /** The brief's share of the width, and the editor's share of the height below the toolbar. */
  briefPercent: Signal<number>;
  codePercent: Signal<number>;
  narrow: ReadonlySignal<boolean>;
  /** A narrow screen shows one pane. A wide screen shows all but the unselected side panes. */
  isVisible(pane: Pane): boolean;
}

/** Below this width the panes do not fit side by side. The style sheet has the same breakpoint. */
const narrowQuery = '(max-width: 59.99rem)';

/**
 * `files` are the file tabs; the first is open on the first visit. `missing` are the panes that this kata lacks.
 * `hasResults` is true if an earlier visit left results.
 */
export function openLayout(
  slug: string,
  files: readonly string[],
  missing: readonly Pane[],
  hasResults: boolean,
): Layout {
  const available = <P extends Pane>(all: readonly P[]): P[] => all.filter((pane) => !missing.includes(pane));
  const media = matchMedia(narrowQuery);
  const narrow = signal(media.matches);
  media.addEventListener('change', () => (narrow.value = media.matches));
  const pane = persistedSignal<Pane>(jsonItem('pane', slug), 'brief', oneOf(...available(panes)));
  const side = persistedSignal<Side>(jsonItem('side', slug), 'brief', oneOf(...available(sides)));
  return {
    pane,
    side,
    panes: available(panes),
    sides: available(sides),
    results: persistedSignal<ResultsView>(jsonItem('results', slug), 'run', oneOf('run', 'submit')),
    resultsOpen: persistedSignal(jsonItem('results-open', slug), hasResults, isBoolean),
    activeFile: persistedSignal(jsonItem('shown', slug), files[0] ?? '', oneOf(...files)),
    briefPercent: persistedSignal(jsonItem('brief-share'), 40, within(briefRange.min, briefRange.max)),
    codePercent: persistedSignal(jsonItem('code-share'), 58, within(codeRange.min, codeRange.max)),
    narrow,
    isVisible(wanted) {
      if (narrow.value) return pane.value === wanted;
      return !sides.some((one) => one === wanted) || side.value === wanted;
    },
  };
}
