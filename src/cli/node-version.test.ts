import { spawnSync } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };
import { root } from '../shared/loaders/root.ts';

const major = Number(manifest.engines.node.replace('>=', ''));

/** Runs `lockstep --version` on a Node that reports `version`. */
function runAs(version: string) {
  const disguise = `data:text/javascript,Object.defineProperty(process.versions, 'node', { value: '${version}' })`;
  const args = ['--import', disguise, 'bin/lockstep.mjs', '--version'];
  return spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
}

test('an old Node is told which version is needed', () => {
  const version = `${major - 1}.9.0`;
  const { status, stderr } = runAs(version);
  expect(status).toBe(1);
  expect(stderr).toContain(`needs Node ${major} or newer, and this is ${version}`);
});

test('the oldest supported Node runs a command', () => {
  expect(runAs(`${major}.0.0`)).toMatchObject({ status: 0, stdout: `${manifest.version}\n` });
});

test('npm refuses to install a checkout with a Node that Lockstep would refuse', () => {
  expect(manifest.devEngines.runtime).toEqual({ name: 'node', version: manifest.engines.node });
});

test.each([
  ['README.md', `Node ${major} or newer`],
  ['content/guide/a-course-of-your-own.md', `Node ${major} or newer`],
  ['content/guide/first-grades.md', `Node ${major} or newer`],
  ['content/guide/publishing.md', `node-version: ${major}`],
  ['src/cli/templates/course/README.md', `Node ${major} or newer`],
  ['src/classroom/autograder/classroom-workflow.ts', `node-version: ${major}`],
])('%s names the same version', async (path, words) => {
  expect(await readFile(join(root, path), 'utf8')).toContain(words);
});
