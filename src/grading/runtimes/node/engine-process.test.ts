import { expect, it, onTestFinished } from 'vitest';
import { engineFlags, permissionFlags } from './engine-process.ts';

it.each([
  ['18.20.0', []],
  ['20.6.0', []],
  ['20.7.0', ['--allow-fs-read=a.js']],
  ['24.0.0', ['--allow-fs-read=a.js']],
])('restricts reading on Node %s with %j', (version, flags) => {
  const actual = process.versions.node;
  onTestFinished(() => {
    Object.defineProperty(process.versions, 'node', { value: actual });
  });
  Object.defineProperty(process.versions, 'node', { value: version });
  expect(permissionFlags(['a.js']).slice(1)).toEqual(flags);
});

it('keeps the young generation small under a small memory limit', () => {
  expect(engineFlags(256)).toContain('--max-semi-space-size=2');
  expect(engineFlags(1_024)).toContain('--max-semi-space-size=16');
});
