import type { LoadedKata } from '../loaders/katas/katas.ts';
import type { Leaf } from './file-entries.ts';

/** A folder that holds somebody's files for a kata. */
export interface Match {
  /** The folder's path with a slash at its end; empty for the top. */
  folder: string;
  /** The katas that its files may be for: several if their names do not tell. */
  katas: string[];
}

/** How much speaks for a kata: the file that the learner opens first, then every other file of it. */
const weigh = ({ kata, starter }: LoadedKata, names: ReadonlySet<string>): number =>
  Object.keys(starter).filter((path) => names.has(path)).length + (names.has(kata.entry) ? 100 : 0);

/**
 * Finds the folders that hold a kata's files, by the names of these, in the order of the files. A folder may hold files for
 * several katas: each whose first file is there counts, or else the one that most files speak for.
 */
export function matchKatas(leaves: readonly Pick<Leaf, 'path'>[], katas: readonly LoadedKata[]): Match[] {
  const names = new Map<string, Set<string>>();
  const known = [...new Set(katas.flatMap(({ starter }) => Object.keys(starter)))];
  for (const { path } of leaves) {
    for (const name of known) {
      if (path !== name && !path.endsWith(`/${name}`)) continue;
      const folder = path.slice(0, path.length - name.length);
      names.set(folder, (names.get(folder) ?? new Set()).add(name));
    }
  }
  const matches = [...names].flatMap(([folder, found]) => choose(folder, found, katas));
  const sure = new Set(matches.flatMap(({ folder, isSure }) => (isSure ? [folder] : [])));
  // Below a kata's files, one more that is called `hash.ts` is a helper of theirs.
  return matches.filter(({ folder, isSure }) => isSure || folderAround(folder, sure) === undefined);
}

/** The innermost of these folders around a file: whose match it belongs to. */
export function folderAround(path: string, folders: ReadonlySet<string>): string | undefined {
  for (let at = path.lastIndexOf('/'); at >= 0; at = path.lastIndexOf('/', at - 1)) {
    const folder = path.slice(0, at + 1);
    if (folders.has(folder)) return folder;
    if (at === 0) break;
  }
  return folders.has('') ? '' : undefined;
}

/** The files that belong to each of these folders. */
export function filesByFolder(leaves: readonly Leaf[], folders: ReadonlySet<string>): Map<string, Leaf[]> {
  const files = new Map([...folders].map((folder) => [folder, [] as Leaf[]]));
  for (const leaf of leaves) files.get(folderAround(leaf.path, folders) ?? '')?.push(leaf);
  return files;
}

function choose(
  folder: string,
  names: ReadonlySet<string>,
  katas: readonly LoadedKata[],
): (Match & { isSure: boolean })[] {
  const weights = katas.map((kata) => ({
    slug: kata.kata.slug,
    entry: kata.kata.entry,
    weight: weigh(kata, names),
  }));
  const best = Math.max(...weights.map(({ weight }) => weight));
  const begun = weights.filter(({ weight }) => weight >= 100);
  if (begun.length === 0) {
    const likely = weights.filter(({ weight }) => weight === best).map(({ slug }) => slug);
    return [{ folder, katas: likely, isSure: false }];
  }
  const entries = [...new Set(begun.map(({ entry }) => entry))];
  return entries.map((entry) => {
    const rivals = begun.filter((one) => one.entry === entry);
    const most = Math.max(...rivals.map(({ weight }) => weight));
    const likely = rivals.filter(({ weight }) => weight === most).map(({ slug }) => slug);
    return { folder, katas: likely, isSure: true };
  });
}
