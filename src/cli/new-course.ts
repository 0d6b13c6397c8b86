import { cp, mkdir, readFile, writeFile } from 'node:fs/promises';
import { basename, dirname, join, relative } from 'node:path';
import { readAuthorFile } from '../loaders/files/read-source.ts';
import { list, readFiles } from '../loaders/files/folder.ts';
import { isCourse, realPath, root } from '../loaders/root.ts';
import { CourseError } from '../domain/course-error.ts';
import { toPosixPath } from '../domain/text.ts';
import { newKata } from './new-kata.ts';

const templateDir = join(root, 'src/cli/templates/course');
const firstKata = 'bounded-queue';

/** What this tool asks of a `package.json`. */
interface Manifest {
  scripts?: Record<string, string>;
  dependencies?: Record<string, string>;
  devDependencies?: Record<string, string>;
}

/**
 * The command `new`: makes a small, complete course in `folder` and returns what to do next. The folder may be a package
 * in which Lockstep is installed; what is there stays. Throws a `CourseError` if it holds a course.
 */
export async function newCourse(folder: string): Promise<string> {
  const dir = realPath(folder);
  if (isCourse(dir))
    throw new CourseError(`\`${folder}\` holds a course already`, 'Name a folder that is new, or empty.');
  const { 'package.json': manifest = '{}', ...files } = (await readFiles(templateDir)) ?? {};
  for (const [path, text] of Object.entries(files)) {
    // npm takes a `.gitignore` out of what it packs.
    await writeIfMissing(join(dir, path === 'gitignore' ? '.gitignore' : path), text);
  }
  await writeManifest(dir, JSON.parse(manifest) as Manifest);
  await copyShared(dir);
  await createFirstKata(join(dir, 'katas'));
  return nextSteps(folder);
}

/** Writes a file, unless there is one. */
async function writeIfMissing(path: string, text: string): Promise<void> {
  await mkdir(dirname(path), { recursive: true });
  await writeFile(path, text, { flag: 'wx' }).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'EEXIST') throw error;
  });
}

/** Adds what the course needs to its `package.json`; what that says already stays. */
async function writeManifest(dir: string, template: Manifest): Promise<void> {
  const path = join(dir, 'package.json');
  const existing = JSON.parse((await readAuthorFile(path)) ?? '{}') as Manifest;
  // `npm init` writes a test that says that there is none.
  const isReal = ([, script]: [string, string]): boolean => !script.includes('no test specified');
  const existingScripts = Object.fromEntries(Object.entries(existing.scripts ?? {}).filter(isReal));
  const manifest = { ...template, ...existing, scripts: { ...template.scripts, ...existingScripts } };
  const isInstalled = 'lockstep' in { ...existing.dependencies, ...existing.devDependencies };
  if (!isInstalled) {
    const lockstepPath = toPosixPath(relative(dir, root));
    manifest.dependencies = { ...existing.dependencies, lockstep: `file:${lockstepPath}` };
  }
  await writeFile(path, `${JSON.stringify(manifest, null, 2)}\n`);
}

/** Copies what every course has alike: the descriptions of files for editors, icons, and headers. */
async function copyShared(dir: string): Promise<void> {
  const isShared = (path: string): boolean => basename(path) !== 'lockstep.png';
  await cp(join(root, 'public'), join(dir, 'public'), { recursive: true, filter: isShared });
  await mkdir(join(dir, 'katas'), { recursive: true });
  for (const name of (await list(join(root, 'katas')))?.files ?? []) {
    await cp(join(root, 'katas', name), join(dir, 'katas', name));
  }
}

/** Makes a kata to which the template's second lesson leads. */
async function createFirstKata(katas: string): Promise<void> {
  await newKata(katas, firstKata);
  const path = join(katas, firstKata, 'kata.json');
  const text = await readFile(path, 'utf8');
  await writeFile(path, text.replace('"lessons": []', '"lessons": ["queues/bounds"]'));
}

const nextSteps = (folder: string): string => `${folder}: a course with two lessons and a kata. Make it yours:

  1. content/site.json    its name, colours and links
  2. content/course.json  its parts and lessons; content/lessons/ has their texts
  3. katas/               its exercises

See it, and follow your edits:

  cd ${/\s/.test(folder) ? `"${folder}"` : folder}
  npm install
  npm run dev
`;
