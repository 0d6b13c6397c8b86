import { signal, type ReadonlySignal } from '@preact/signals';
import { loadWithRetry } from '../../loading/load-with-retry.ts';

/** Something said once in the page, above the code; it goes when the learner says so. */
export interface Notice {
  text: string;
  /** What can be done about it. Taking it dismisses the notice. */
  action?: { label: string; run: () => void };
}

export interface Notices {
  all: ReadonlySignal<readonly Notice[]>;
  show(notice: Notice): void;
  dismiss(notice: Notice): void;
}

/**
 * Returns a function that waits for what `load` gives, with a notice as long as `what` is missing. Of several calls that wait
 * only the last is answered, so that three clicks in a tunnel save one file.
 */
export function loaderWithNotice<T>(
  notices: Notices,
  what: string,
  load: () => Promise<T>,
): () => Promise<T | undefined> {
  let controller: AbortController | undefined;
  let notice: Notice | undefined;
  const show = (text: string): void => {
    if (notice) notices.dismiss(notice);
    notices.show((notice = { text }));
  };
  return async () => {
    controller?.abort();
    controller = new AbortController();
    const loaded = await loadWithRetry(what, load, show, controller.signal);
    if (loaded && notice) notices.dismiss(notice);
    return loaded;
  };
}

export function createNotices(): Notices {
  const all = signal<readonly Notice[]>([]);
  const dismiss = (notice: Notice) => {
    all.value = all.value.filter((each) => each !== notice);
  };
  return {
    all,
    show(notice) {
      all.value = [...all.value.filter((each) => each.text !== notice.text), notice];
    },
    dismiss,
  };
}
