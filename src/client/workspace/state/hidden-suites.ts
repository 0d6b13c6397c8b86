import { once } from '../../../domain/once.ts';
import type { StageSuite } from '../../../grading/core/runtime.ts';
import { openSuite } from '../../../grading/core/sealed-suite.ts';
import { isNotFound } from '../../loading/fetch-file.ts';
import { showReloadBanner } from '../../loading/reload-banner.ts';
import type { PageData } from '../page-data.ts';

/** Returns a function that fetches and opens the hidden suites, once; after a failure it tries again. Rejects with a sentence for the learner. */
export const fetchHiddenSuites = ({ url, key }: PageData['suite']): (() => Promise<StageSuite[]>) =>
  once(async () => {
    const response = await fetch(url).catch(() => undefined);
    if (response && isNotFound(response)) {
      showReloadBanner();
      throw new Error('The site has been updated. Your code is safe; reload the page and submit it again.');
    }
    if (!response?.ok) {
      const reason = response ? `the server answered ${response.status}` : 'there is no connection';
      throw new Error(
        `The hidden tests could not be fetched: ${reason}. Your code is safe; submit it again.`,
      );
    }
    return openSuite(await response.arrayBuffer(), key);
  });
