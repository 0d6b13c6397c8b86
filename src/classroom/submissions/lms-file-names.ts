import type { FileEntry } from './file-entries.ts';

/** Marks a folder that holds one learner's files. The learner's name precedes it. */
export const learnerFolderSuffix = /_\d+_(?:assignsubmission_\w+|submission)$/;

/** Moodle's flat downloads: `Ada Lovelace_123_assignsubmission_file_cache.ts`. */
const moodle = /^(.+_\d+_assignsubmission_(?:file|onlinetext))_([^/]+)$/;

/**
 * Canvas: `lovelaceada_LATE_123_456_cache-1.ts`, with the learner's ID, the file's ID and a resubmission
 * count.
 */
const canvas = /^([^/]+?)(?:_LATE)?_(\d+)_\d+_([^/]+)$/;

/** Suffixes for duplicate file names: browsers add ` (1)`, Canvas adds `-1`. */
const browserSuffix = / \(\d+\)(?=\.\w+$)/;
const canvasSuffix = /-\d+(?=\.\w+$)/;

/**
 * Undoes the renaming by Moodle, Canvas and browsers, and puts each learner's files into a separate folder.
 */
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
