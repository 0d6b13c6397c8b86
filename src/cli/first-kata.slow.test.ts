import { appendFile, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '../loaders/root.ts';
import { runLockstep } from '../testing/command-line.ts';
import { tempFolderForFile } from '../testing/temp-folder.ts';

const temp = tempFolderForFile();

/** Runs the guide's commands and returns their output. */
async function run(commands: string): Promise<string> {
  let printed = '';
  for (const line of commands.trim().split('\n')) {
    const words = line.replace('npm run kata -- ', '').split(' ');
    const { code, out, err } = await runLockstep(['kata', ...words, '--katas', join(temp, 'katas')]);
    expect(code, out + err).toBe(0);
    printed += out;
  }
  return printed;
}

/** Applies a diff block from the guide. */
async function edit(path: string, diff: string): Promise<void> {
  const lines = diff.replace(/\n$/, '').split('\n');
  const without = (mark: string) =>
    lines
      .filter((line) => !line.startsWith(mark))
      .map((line) => `${line.slice(1)}\n`)
      .join('');
  const text = await readFile(path, 'utf8');
  expect(text.split(without('+'))).toHaveLength(2);
  await writeFile(
    path,
    text.replace(without('+'), () => without('-')),
  );
}

test('following “Your first kata” word for word gives a kata that passes its check', async () => {
  const guide = await readFile(join(root, 'content/guide/your-first-kata.md'), 'utf8');
  const steps = [...guide.matchAll(/^```(\w+) ?(\S*)\n([\s\S]*?)^```$/gm)];
  expect(steps.length).toBeGreaterThan(8);
  const printed: string[] = [];
  for (const [, language = '', file = '', text = ''] of steps) {
    const path = join(temp, file);
    if (language === 'sh') printed.push(await run(text));
    else if (language === 'diff') await edit(path, text);
    else if (language === 'ts') await writeFile(path, text, { flag: 'wx' });
    else await appendFile(path, `\n${text}`);
  }
  expect(printed).toHaveLength(2);
  for (const output of printed) expect(output).toMatch(/\n\d+ passed, 0 failed\n$/);
  expect(printed[1]).toContain('`takes-it` is caught by `shows the oldest item, and leaves it there`');
});
