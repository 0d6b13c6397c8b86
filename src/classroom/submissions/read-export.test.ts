import { expect, it } from 'vitest';
import { readExport } from './read-export.ts';

function read(...slugs: string[]) {
  const workspaces = slugs.map((slug) => ({ slug, kataVersion: 1, revision: 1, updatedAt: 0, files: {} }));
  return readExport({ format: 'lockstep', version: 1, workspaces }, 'export.json');
}

it('leaves out a mock interview, but not a challenge that is called interview', () => {
  const works = read('challenges/chat/interview', 'challenges/chat', 'challenges/interview');
  expect(works?.map(({ kata }) => kata)).toEqual(['challenges/chat', 'challenges/interview']);
});

it('rejects an export that has only a mock interview, as it does an empty one', () => {
  expect(read('challenges/chat/interview')).toEqual(read());
  expect(read()).toHaveLength(1);
});
