import { once } from '../../../domain/once.ts';
import type { Files } from '../../../domain/files.ts';
import { fetchFile } from '../../loading/fetch-file.ts';
import type { PageData } from '../page-data.ts';
import { download } from '../../storage/download.ts';
import { loadingWithNotice, type Notices } from './notices.ts';
import type { Text } from './text.ts';

/** Returns a function that saves the kata with the learner's files as a project that runs elsewhere. */
export function openTakeAlong(
  { kata: { slug }, project: url }: PageData,
  { autosave }: Text,
  notices: Notices,
): () => Promise<void> {
  const fetchProject = once(async () => JSON.parse(await (await fetchFile(url)).text()) as Files);
  const load = loadingWithNotice(notices, 'The project', () =>
    Promise.all([fetchProject(), import('../../storage/zip.ts')]),
  );
  return async () => {
    const loaded = await load();
    if (!loaded) return;
    const [project, { inFolder, zip }] = loaded;
    const now = new Date();
    download(zip(inFolder(slug, { ...project, ...autosave.session.files }), now), now, `${slug}.zip`);
  };
}
