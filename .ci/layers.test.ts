import { globSync } from 'node:fs';
import { expect, it } from 'vitest';
import { layerOf, layers } from './layers.ts';

it('has a layer for every source file in a folder of src', () => {
  const files = globSync('src/*/**/*.{ts,tsx,mjs,astro}');
  expect(files.length).toBeGreaterThan(layers.length);
  expect(files.filter((file) => !layerOf(file))).toEqual([]);
});

it('keeps the layers of a top-level folder together, so that no two such folders can import each other', () => {
  const folders = layers.map(({ name }) => name.split('/')[0]);
  const runs = folders.filter((folder, index) => folder !== folders[index - 1]);
  expect(runs).toEqual([...new Set(folders)]);
});
