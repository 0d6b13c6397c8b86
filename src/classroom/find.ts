import { stat } from 'node:fs/promises';
import { basename, relative, resolve } from 'node:path';
import { realPath } from '../loaders/root.ts';
import { readText } from '../loaders/files/decode-text.ts';
import type { LoadedKata } from '../loaders/katas/katas.ts';
import { asHandedIn } from './handed-in.ts';
import { leafAt, listFolder, maxBytes } from './file-entries.ts';
import type { Leaf } from './file-entries.ts';
import { filesByFolder, folderAround, matchKatas } from './match-kata.ts';
import { ownFolders, stem, whose, withoutEnding } from './names.ts';
import { readExport } from './read-export.ts';
import { readMatch } from './read-match.ts';
import { openZip } from './read-zip.ts';
import { unreadable } from './submission.ts';
import type { Submission } from './submission.ts';

/** What a search is about: the katas that a submission may be for, and the names of all that there are. */
export interface Search {
  katas: readonly LoadedKata[];
  slugs: ReadonlySet<string>;
  /** A folder that is not looked into: that of the results. */
  except?: string;
}

/** Zips in zips in zips are still somebody's work; one that holds itself has no end. */
const maxDepth = 3;

/** Where files lie. */
interface Place {
  /** The path that led there, from the working folder, for people. */
  source: string;
  /** The name of what the search began at. */
  top: string;
  /** The path from there on. */
  inside: string;
  /** How many zips it lies in. */
  depth: number;
  /** Whether it lies beside somebody's code: then it may be anything. */
  isAside: boolean;
}

/**
 * Finds submissions at `path`: an export, a folder or zip with somebody's files, or one that holds any of these. What
 * cannot be read comes as a submission with its `problem`. They are read one by one, as they are asked for.
 */
export async function* findSubmissions(path: string, search: Search): AsyncGenerator<Submission> {
  const source = relative(process.cwd(), resolve(path)).replaceAll('\\', '/') || '.';
  const name = basename(resolve(path));
  const found = await stat(path).catch(() => undefined);
  const place = { source, top: name, inside: '', depth: 0, isAside: false };
  if (!found) yield unreadable(name, source, 'There is no such file or folder.');
  else if (found.isDirectory())
    yield* inLeaves(await listFolder(realPath(path), search.except), place, search);
  else yield* inFile(leafAt(path, name), { ...place, top: stem(name) }, search);
}

async function* inFile(leaf: Leaf, place: Place, search: Search): AsyncGenerator<Submission> {
  const name = whose(place.inside, place.top, search.slugs);
  try {
    if (/\.zip$/i.test(leaf.path)) {
      if (place.depth === maxDepth) throw new Error(`it lies in ${String(maxDepth)} other zips`);
      const zip = await openZip(leaf.file ?? (await leaf.read(maxBytes)));
      try {
        yield* inLeaves(zip.leaves, { ...place, depth: place.depth + 1 }, search);
      } finally {
        zip.close();
      }
    } else if (/\.json$/i.test(leaf.path)) {
      const found = readExport(readText(await leaf.read(maxBytes)).text, name, place.source);
      if (found) yield* found;
      else if (!place.isAside)
        yield unreadable(name, place.source, 'This file was not exported from Lockstep.');
    } else yield* inLeaves([leaf], place, search);
  } catch (error) {
    yield unreadable(
      name,
      place.source,
      `This file cannot be read: ${(error as Error).message.replace(/\.$/, '')}.`,
    );
  }
}

async function* inLeaves(found: readonly Leaf[], place: Place, search: Search): AsyncGenerator<Submission> {
  const leaves = asHandedIn(found);
  const matches = matchKatas(leaves, search.katas);
  const folders = new Set(matches.map(({ folder }) => folder));
  const own = filesByFolder(leaves, folders);
  const holders = leaves.filter(({ path }) => isHolder(path));
  const names = nameAll([...folders, ...holders.map(({ path }) => withoutEnding(path))], place, search.slugs);
  for (const match of matches) {
    const name = names(match.folder);
    yield await readMatch(match, own.get(match.folder) ?? [], {
      name,
      source: below(place.source, match.folder),
    });
  }
  for (const leaf of holders) {
    const isAside = folderAround(leaf.path, folders) !== undefined;
    const inside = names(withoutEnding(leaf.path));
    yield* inFile(leaf, { ...place, source: below(place.source, leaf.path), inside, isAside }, search);
  }
  if (matches.length + holders.length === 0) yield strange(leaves, '', place, search);
  else if (matches.length + holders.length > 1 && !folders.has('')) {
    const seen = new Set([...folders, ...holders.map(({ path }) => path)].map(topOf));
    const others = new Set(
      leaves.map(({ path }) => topOf(path)).filter((top) => !seen.has(top) && top !== ''),
    );
    for (const folder of others) yield strange(leaves, folder, place, search);
  }
}

/** Says whose each of these paths is, found in one place. */
function nameAll(
  paths: readonly string[],
  { inside, top }: Place,
  slugs: ReadonlySet<string>,
): (path: string) => string {
  const own = ownFolders(paths);
  // One alone may be a class of one, or a folder in that of its writer.
  const isAlone = own.size === 1;
  const around = isAlone && inside === '' ? top : inside;
  return (path) => whose(isAlone && inside !== '' ? inside : `${around}/${own.get(path) ?? ''}`, top, slugs);
}

/** JSON that belongs to a project of code, and is no export. */
const settings = /(?:^|\/)(?:package(?:-lock)?|[jt]sconfig[\w.-]*|deno|biome)\.json$/;

/** Whether a file may hold submissions of its own. */
const isHolder = (path: string): boolean => /\.(?:json|zip)$/i.test(path) && !settings.test(path);

/** The topmost folder of a path, with its slash; empty for a file that lies in none. */
const topOf = (path: string): string => path.slice(0, path.indexOf('/') + 1);

const below = (source: string, path: string): string =>
  `${source === '.' ? '' : `${source}/`}${path}`.replace(/\/$/, '') || '.';

/** The row of somebody whose files are for no kata. */
function strange(
  leaves: readonly Leaf[],
  folder: string,
  place: Place,
  { katas, slugs }: Search,
): Submission {
  const files = leaves
    .filter(({ path }) => path.startsWith(folder))
    .map(({ path }) => path.slice(folder.length));
  const there = files.length === 0 ? 'it is empty' : `there is ${list(files)}`;
  const wanted = list(katas.map(({ kata }) => kata.entry));
  return unreadable(
    whose(`${place.inside}/${folder}`, place.top, slugs),
    below(place.source, folder),
    `No file here has the name of a kata’s file (${wanted}): ${there}.`,
  );
}

function list(paths: readonly string[]): string {
  const shown = paths.slice(0, 5).map((path) => `\`${path}\``);
  const more = paths.length - shown.length;
  return `${shown.join(', ')}${more > 0 ? ` and ${String(more)} more` : ''}`;
}
