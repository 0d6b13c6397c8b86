import type { Leaf } from './file-entries.ts';

/** The end of a folder's name that says: all in here is one learner's, whose name stands before it. */
export const personal = /_\d+_(?:assignsubmission_\w+|submission)$/;

/** Moodle's downloads without folders: `Ada Lovelace_123_assignsubmission_file_cache.ts`. */
const moodle = /^(.+_\d+_assignsubmission_(?:file|onlinetext))_([^/]+)$/;

/** Canvas: `lovelaceada_LATE_123_456_cache-1.ts`, with the learner's number, the file's, and how often it was replaced. */
const canvas = /^([^/]+?)(?:_LATE)?_(\d+)_\d+_([^/]+)$/;

/** What is put behind a file's name when there was one already: ` (1)` by browsers, `-1` by Canvas. */
const copy = / \(\d+\)(?=\.\w+$)/;
const replaced = /-\d+(?=\.\w+$)/;

/** Gives files back the names under which they were handed in, each learner's in a folder of their own. */
export function asHandedIn(leaves: readonly Leaf[]): Leaf[] {
  const taken = new Set(leaves.map(({ path }) => path));
  return leaves.map((leaf) => {
    const path = firstName(leaf.path);
    if (path === leaf.path || taken.has(path)) return leaf;
    taken.add(path);
    return { ...leaf, path };
  });
}

function firstName(path: string): string {
  const at = path.lastIndexOf('/') + 1;
  const [folder, name] = [path.slice(0, at), path.slice(at)];
  const [, holder, moodleName] = moodle.exec(name) ?? [];
  if (holder !== undefined && moodleName !== undefined)
    return `${folder}${holder}/${moodleName.replace(copy, '')}`;
  const [, who, id, canvasName] = canvas.exec(name) ?? [];
  if (who !== undefined && id !== undefined && canvasName !== undefined) {
    return `${folder}${who}_${id}_submission/${canvasName.replace(replaced, '').replace(copy, '')}`;
  }
  return `${folder}${name.replace(copy, '')}`;
}
