import type { Files } from '../../../domain/files.ts';
import { once } from '../../../domain/once.ts';
import { fetchFile } from '../../loading/fetch-file.ts';
import type { PageData } from '../page-data.ts';

/** The kata's solution, which is fetched when the learner asks for it. */
export interface Solution {
  /** What the learner has built once all stages pass. */
  built: string | undefined;
  wasRequested: () => boolean;
  fetch: () => Promise<Files>;
}

export function openSolution({ url, built }: PageData['solution']): Solution {
  let wasRequested = false;
  return {
    built,
    wasRequested: () => wasRequested,
    fetch: once(async () => {
      wasRequested = true;
      return JSON.parse(await (await fetchFile(url)).text()) as Files;
    }),
  };
}
