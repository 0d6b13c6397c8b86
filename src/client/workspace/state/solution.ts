import type { Files } from '../../../domain/files.ts';
import { once } from '../../../domain/once.ts';
import { fetchFile } from '../../loading/fetch-file.ts';
import type { PageData } from '../page-data.ts';

/** The kata's solution, which is fetched when the learner asks for it. */
export interface Solution {
  /** What the learner has built once all stages pass. */
  built: string | undefined;
  wasAskedFor: () => boolean;
  fetch: () => Promise<Files>;
}

export function openSolution({ url, built }: PageData['solution']): Solution {
  let wasAskedFor = false;
  return {
    built,
    wasAskedFor: () => wasAskedFor,
    fetch: once(async () => {
      wasAskedFor = true;
      return JSON.parse(await (await fetchFile(url)).text()) as Files;
    }),
  };
}
