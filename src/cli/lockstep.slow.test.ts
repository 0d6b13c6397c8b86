import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { tinyKata, writeFiles } from '../runner/loaders/katas/kata-fixture.ts';
import { root } from '../shared/loaders/root.ts';
import { runLockstep, type CommandOutcome } from '../shared/testing/command-line.ts';
import { tempFolderForFile } from '../shared/testing/temp-folder.ts';

const course = tempFolderForFile();
beforeAll(() => writeFiles(join(course, 'katas/tiny'), tinyKata));

/** Runs a command line in which `COURSE` stands for the temporary course. */
function lockstep(line: string, env: NodeJS.ProcessEnv = {}): Promise<CommandOutcome> {
  const args = (line.match(/\S+/g) ?? []).map((word) => word.replace('COURSE', course));
  return runLockstep(args, { env: { ...process.env, ...env } });
}

it('prints the version of the package', async () => {
  const { version } = JSON.parse(await readFile(join(root, 'package.json'), 'utf8')) as { version: string };
  expect(await lockstep('--version')).toEqual({ code: 0, out: `${version}\n`, err: '' });
});

it.each(['', 'help', '--help'])('lists the commands for `lockstep %s`', async (line) => {
  const { code, out } = await lockstep(line);
  expect(code).toBe(0);
  expect(out).toMatch(/learners:\s+start[^]*teachers:\s+grade[^]*authors:\s+course[^]*publishers:\s+dev/);
});

it.each([
  ['kata check --shard 1/2', "unknown option '--shard'"],
  ['build --quick', "unknown option '--quick'"],
  ['lesson report --katas x', "unknown option '--katas'"],
  ['merge x', "required option '--out <folder>' not specified"],
  ['grade', 'Pass a download'],
  ['kata new a b', 'too many arguments'],
  ['kata chek', 'Did you mean check?'],
  ['grad', "unknown command 'grad'"],
  ['kata', 'Usage: lockstep kata'],
])('rejects `%s` with exit code 2', async (line, message) => {
  expect(await lockstep(line)).toEqual({ code: 2, out: '', err: expect.stringContaining(message) as string });
});

const impostors = { code: 0, out: expect.stringContaining('one-up: ') as string, err: '' };

it.each([
  '--course COURSE kata show tiny',
  'kata --course=COURSE show tiny',
  'kata show tiny --course COURSE',
  'kata --katas COURSE/katas show tiny',
  'kata show tiny --katas COURSE/katas',
])('finds the kata with `%s`', async (line) => {
  expect(await lockstep(line)).toEqual(impostors);
});

it('finds the course through LOCKSTEP_COURSE, unless --course names another', async () => {
  expect(await lockstep('kata show tiny', { LOCKSTEP_COURSE: course })).toEqual(impostors);
  expect(await lockstep('kata show tiny --course COURSE', { LOCKSTEP_COURSE: root })).toEqual(impostors);
});

it('does not take the value of an option for a command', async () => {
  expect((await lockstep('kata --katas check new --help')).out).toContain('Usage: lockstep kata new');
});
