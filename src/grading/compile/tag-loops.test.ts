import { expect, test } from 'vitest';
import { tagLoops } from './tag-loops.ts';

test.each([
  'while (tag(1),a);',
  'do a(); while (tag(1),b)',
  'for (;tag(1););',
  'outer: for (let i = f(() => { a; });tag(1), i < 3; i++)\n  while (tag(2),b) continue outer;',
  'for (let a: { b: 1; c: 2 } = `${d};`;tag(1), a; );',
  'for await (const { a } of b(c)) {tag(1); d; }',
  'for (const a of b) c(); { d; }',
  'Symbol.for(a)\n{ a?.while(b); }',
  'const a = { while(b) {}, for: 1 }; class C { for(d) {} while(e) {} }',
  '"while (a)"; // for (;;)',
  'while (a',
])('gives %j', (tagged) => {
  const source = tagged.replaceAll(/(?<=\{)tag\(\d\);|tag\(\d\),?/g, '');
  expect(tagLoops(source, 'tag')).toBe(tagged);
});
