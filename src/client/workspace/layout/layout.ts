import { signal, type ReadonlySignal, type Signal } from '@preact/signals';
import { jsonItem } from '../../storage/stored-item.ts';
import { isBoolean, oneOf, persistedSignal, within } from './persisted-signal.ts';

/** The parts of the page; on a narrow screen one of them is shown. */
export const panes = ['brief', 'figure', 'code', 'results', 'requests'] as const;
export type Pane = (typeof panes)[number];

export const paneNames: Record<Pane, string> = {
  brief: 'Brief',
  figure: 'Figure',
  code: 'Code',
  results: 'Results',
  requests: 'Requests',
};

/** What can stand beside the code on a wide screen. */
export const sides = ['brief', 'figure', 'requests'] as const;
export type Side = (typeof sides)[number];

/** Which results are shown: those of the learner's own tests, or those of the hidden ones. */
export type ResultsView = 'run' | 'submit';

export const briefRange = { min: 20, max: 65 };
export const codeRange = { min: 15, max: 85 };

/** How the page is arranged; remembered, except for what the window decides. */
export interface Layout {
  pane: Signal<Pane>;
  side: Signal<Side>;
  /** Those that this kata has. */
  panes: readonly Pane[];
  sides: readonly Side[];
  results: Signal<ResultsView>;
  /** Whether results stand below the code on a wide screen: only once there are any. */
  resultsOpen: Signal<boolean>;
  activeFile: Signal<string>;
  /** The brief's part of the width, the editor's part of the height below the toolbar; in percent. */
  briefPercent: Signal<number>;
  codePercent: Signal<number>;
  narrow: ReadonlySignal<boolean>;
  /** Whether a part is there to be seen: on a narrow screen one is, on a wide one all but one of the sides. */
  isVisible(pane: Pane): boolean;
}

/** Below this width the parts do not fit beside each other; the style sheet knows the same number. */
const narrowQuery = '(max-width: 59.99rem)';

/**
 * The arrangement of one kata's page; `files` are its tabs, the first is shown at the first visit. `missing`
 * are the parts that this kata does not have; `hasResults` says whether there are any from an earlier visit.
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
