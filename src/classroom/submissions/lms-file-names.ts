import type { FileEntry } from './file-entries.ts';

/** The end of a folder's name that says: all in here is one learner's, whose name stands before it. */
export const learnerFolderSuffix = /_\d+_(?:assignsubmission_\w+|submission)$/;

/** Moodle's downloads without folders: `Ada Lovelace_123_assignsubmission_file_cache.ts`. */
const moodle = /^(.+_\d+_assignsubmission_(?:file|onlinetext))_([^/]+)$/;

/** Canvas: `lovelaceada_LATE_123_456_cache-1.ts`, with the learner's number, the file's, and how often it was replaced. */
const canvas = /^([^/]+?)(?:_LATE)?_(\d+)_\d+_([^/]+)$/;

/** What is put behind a file's name when there was one already: ` (1)` by browsers, `-1` by Canvas. */
const browserSuffix = / \(\d+\)(?=\.\w+$)/;
const canvasSuffix = /-\d+(?=\.\w+$)/;

/** Gives files back the names under which they were handed in, each learner's in a folder of their own. */
export function restoreFileNames(files: readonly FileEntry[]): FileEntry[] {
  const taken = new Set(files.map(({ path }) => path));
  return files.map((file) => {
    const path = originalPath(file.path);
    if (path === file.path || taken.has(path)) return file;
    taken.add(path);
    return { ...file, path };
  });
}

function originalPath(path: string): string {
  const at = path.lastIndexOf('/') + 1;
  const [folder, name] = [path.slice(0, at), path.slice(at)];
  const [, learnerFolder, moodleName] = moodle.exec(name) ?? [];
  if (learnerFolder !== undefined && moodleName !== undefined)
    return `${folder}${learnerFolder}/${moodleName.replace(browserSuffix, '')}`;
  const [, learner, id, canvasName] = canvas.exec(name) ?? [];
  if (learner !== undefined && id !== undefined && canvasName !== undefined) {
    return `${folder}${learner}_${id}_submission/${canvasName.replace(canvasSuffix, '').replace(browserSuffix, '')}`;
  }
  return `${folder}${name.replace(browserSuffix, '')}`;
}
