import { expect, test } from 'vitest';
import { runSnippet, SnippetTimeout } from './run-snippet.ts';
import { readRunnable, snippetsOf } from './runnable.ts';

const file = 'content/lessons/caching/lru.mdx';
const fence = (language: string, text: string) => `\`\`\`${language}\n${text}\n\`\`\`\n`;

test('a snippet consists of a program and its output', () => {
  const mdx = `Text.\n\n<Runnable path="a.ts">\n\n${fence('ts', 'go();')}\n${fence('text', 'gone')}\n</Runnable>\n`;
  expect(snippetsOf(mdx, file)).toEqual([{ program: 'go();\n', output: 'gone\n', line: 3 }]);
});

test('a snippet without its output fails the build, naming its file', () => {
  const mdx = `<Runnable>\n\n${fence('ts', 'go();')}\n</Runnable>\n`;
  expect(() => snippetsOf(mdx, file)).toThrow(
    '`content/lessons/caching/lru.mdx:1`: a `<Runnable>` must contain',
  );
});

const block = (language: string, html: string) =>
  `<pre class="astro-code" data-language="${language}">${html}</pre>`;

test('a rendered snippet keeps the highlighted program, and its output as text', () => {
  const program = block('ts', '<code><span>go</span>();</code>');
  const html = `${program}\n${block('text', '<code><span>a &lt; b</span></code>')}`;
  expect(readRunnable(html, file)).toEqual({ program, output: 'a &lt; b' });
});

test.each([
  ['in the wrong order', block('text', 'gone') + block('ts', 'go();')],
  ['of the same language', block('ts', 'go();') + block('ts', 'gone();')],
  ['numbering three', block('ts', 'go();') + block('text', 'gone') + block('text', 'again')],
])('a rendered snippet with fences %s fails the build', (_, html) => {
  expect(() => readRunnable(html, file)).toThrow('must contain a program');
});

test.each([
  ["import { random as dice } from 'lockstep/kit';", 'dice'],
  ['import {\n  random,\n  type Clock,\n} from "lockstep/kit"', 'random'],
  ["import * as kit from 'lockstep/kit';\nimport type { Clock } from 'lockstep/kit';", 'kit.random'],
])('a snippet may import the kit as any file does: %s', (line, name) => {
  expect(runSnippet(`${line}\nconsole.log(typeof ${name}(1), { a: 1 });\n`)).toBe('object { a: 1 }\n');
});

test('a snippet that times out runs again, and only that run’s output counts', () => {
  const slow = "console.log('once'); const end = Date.now() + 50; while (Date.now() < end);";
  expect(runSnippet(slow, [5, 60_000])).toBe('once\n');
});

test('a snippet that never ends is told apart from one that throws', () => {
  expect(() => runSnippet('for (;;);', [1, 2])).toThrow(SnippetTimeout);
  expect(() => runSnippet("throw new Error('its own');")).toThrow('its own');
});
