import type { Workspace } from '../state/workspace.ts';

const failed = ['failed', 'timeout', 'crashed'].map((outcome) => `.test[data-outcome=${outcome}] summary`);

/** Opens the next failed test of the results that are shown, or the one before, and goes there; after the last comes the first. */
export function goToFailure({ layout }: Workspace, step: 1 | -1): void {
  layout.resultsOpen.value = true;
  layout.pane.value = 'results';
  const found = [...document.querySelectorAll<HTMLElement>(`#results-panel :is(${failed.join()})`)];
  const at = found.findIndex((each) => each.parentElement?.contains(document.activeElement));
  const next = found.at((at < 0 && step < 0 ? step : at + step) % found.length);
  if (!next) return;
  for (
    let around = next.closest('details');
    around;
    around = around.parentElement?.closest('details') ?? null
  )
    around.open = true;
  next.focus();
  next.scrollIntoView({ block: 'nearest' });
}
