import { mkdir, readFile, symlink } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { tinyKata, writeFiles } from '../runner/loaders/katas/kata-fixture.ts';
import { runLockstep } from '../shared/testing/command-line.ts';
import { tempFolderForFile } from '../shared/testing/temp-folder.ts';

const temp = tempFolderForFile();

// At different depths, like `/var` and `/private/var` on macOS, so a relative path from one is wrong from the
// other.
const real = join(temp, 'private/var');
const link = join(temp, 'var');

beforeAll(async () => {
  await mkdir(join(real, 'tmp'), { recursive: true });
  await symlink(real, link, 'junction');
  await writeFiles(join(real, 'course'), { 'content/course.json': '{}' });
  await writeFiles(join(real, 'course/katas/tiny'), tinyKata);
  await writeFiles(join(real, 'class'), { 'ada/counter.ts': tinyKata['solution/counter.ts'] });
});

/**
 * Runs the command line with `TMPDIR` behind a symbolic link. Resolves to the exit code followed by all
 * output.
 */
async function lockstep(...args: string[]): Promise<string> {
  const { code, out, err } = await runLockstep(args, { env: { ...process.env, TMPDIR: join(link, 'tmp') } });
  return `exit ${code}\n${out}${err}`;
}

const places = [
  ['--course', join(link, 'course')],
  ['--katas', join(link, 'course/katas')],
];

it.each(places)('checks a kata with %s behind a symbolic link', async (...place) => {
  expect(await lockstep('kata', 'check', '--quick', ...place)).toMatch(/^exit 0/);
});

it.each(places)('grades a class with %s behind a symbolic link', async (...place) => {
  expect(await lockstep('grade', join(link, 'class'), ...place)).toContain(
    '1 with full points, 0 with fewer, 0 not graded',
  );
});

it('does not grade its own output when only one of the two paths has the link', async () => {
  await writeFiles(join(real, 'second'), {
    'ada/counter.ts': tinyKata['solution/counter.ts'],
    'out/old/counter.ts': tinyKata['starter/counter.ts'],
  });
  const args = [join(link, 'second'), '--out', join(real, 'second/out'), '--course', join(real, 'course')];
  expect(await lockstep('grade', ...args)).toContain('1 with full points, 0 with fewer, 0 not graded');
});

it('runs the engine from a `.cache` that is a symbolic link', async () => {
  await writeFiles(join(real, 'cached/katas/tiny'), tinyKata);
  await symlink(join(real, 'tmp'), join(real, 'cached/.cache'), 'junction');
  expect(await lockstep('grade', join(real, 'class'), '--course', join(real, 'cached'))).toContain(
    '1 with full points, 0 with fewer, 0 not graded',
  );
});

it('makes a course behind a symbolic link that finds Lockstep and passes its check', async () => {
  expect(await lockstep('course', 'new', join(link, 'new/course'))).toMatch(/^exit 0/);
  const dir = join(real, 'new/course');
  const { dependencies } = JSON.parse(await readFile(join(dir, 'package.json'), 'utf8')) as {
    dependencies: { lockstep: string };
  };
  await expect(readFile(resolve(dir, dependencies.lockstep.replace('file:', '')))).resolves.toBeDefined();
  expect(await lockstep('course', 'check', '--course', join(link, 'new/course'))).toMatch(/^exit 0/);
});
