import { once } from '../../../domain/once.ts';
import type { Files } from '../../../domain/files.ts';
import { fetchFile } from '../../loading/fetch-file.ts';
import type { PageData } from '../page-data.ts';
import { downloadFile } from '../../storage/export/download.ts';
import { loaderWithNotice, type Notices } from './notices.ts';
import type { CodeState } from './code.ts';

/** Returns a function that downloads the kata, with the learner's files, as a standalone project. */
export function createProjectDownload(
  { kata: { slug }, project: url }: PageData,
  { autosave }: CodeState,
  notices: Notices,
): () => Promise<void> {
  const fetchProject = once(async () => JSON.parse(await (await fetchFile(url)).text()) as Files);
  const load = loaderWithNotice(notices, 'The project', () =>
    Promise.all([fetchProject(), import('../../storage/export/zip.ts')]),
  );
  return async () => {
    const loaded = await load();
    if (!loaded) return;
    const [project, { inFolder, zip }] = loaded;
    const now = new Date();
    downloadFile(zip(inFolder(slug, { ...project, ...autosave.session.files }), now), now, `${slug}.zip`);
  };
}
