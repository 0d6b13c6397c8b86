import { join } from 'node:path';
import { expect, it } from 'vitest';
import { kataTarget } from '../../src/integrations/kata-target.ts';

const kata = join(process.cwd(), 'katas/lru-cache');

/** What `./lru-cache` means to `importer` when the suites are pointed at `target`. */
const resolve = async (target: string | undefined, importer: string, source = './lru-cache') => {
  const { resolveId } = kataTarget(target) as unknown as {
    resolveId: (source: string, importer: string) => Promise<string | undefined>;
  };
  return (await resolveId(source, join(kata, importer)))?.slice(kata.length + 1);
};

it('leads suites and samples to the code they are pointed at, and to the solution by default', async () => {
  expect(await resolve(undefined, 'hidden/store.test.ts')).toBe('solution/lru-cache.ts');
  expect(await resolve('starter', 'samples/lru-cache.test.ts')).toBe('starter/lru-cache.ts');
  expect(await resolve('impostors/fifo', 'hidden/evict.test.ts', './lru-cache.ts')).toBe(
    'impostors/fifo/lru-cache.ts',
  );
});

it('leads a file of the solution to what an impostor has in place of another one', async () => {
  const katas = join(process.cwd(), 'katas');
  const { resolveId } = kataTarget('impostors/delete-before-insert') as unknown as {
    resolveId: (source: string, importer: string) => Promise<string | undefined>;
  };
  const from = async (importer: string, source: string) =>
    (await resolveId(source, join(katas, 'ot-editor', importer)))?.slice(katas.length + 1);
  const changed = 'ot-editor/impostors/delete-before-insert';
  expect(await from('solution/ot-editor.ts', './operation.ts')).toBe(`${changed}/operation.ts`);
  expect(await from('solution/ot-editor.ts', './compose.ts')).toBe('ot-editor/solution/compose.ts');
});

it('leaves alone what is there, what is no file of a kata, and what the kata does not have', async () => {
  expect(await resolve('starter', 'hidden/store.test.ts', './evict.test.ts')).toBeUndefined();
  expect(await resolve('starter', '../../src/kit/index.ts', './lru-cache')).toBeUndefined();
  expect(await resolve('starter', 'hidden/store.test.ts', 'vitest')).toBeUndefined();
  expect(await resolve('starter', 'hidden/store.test.ts', './missing')).toBeUndefined();
});

it('refuses a target that does not exist, instead of grading the solution in its name', async () => {
  await expect(resolve('impostors/nobody', 'hidden/store.test.ts')).rejects.toThrow(
    'has no `impostors/nobody`',
  );
});
