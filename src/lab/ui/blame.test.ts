import { expect, test } from 'vitest';
import type { Measured, Run } from '../model/play.ts';
import { playAndBlame } from './blame.ts';
import { designOfSheet, emptySheet } from './sheet.ts';

const own = ['ring', 'cache'].map((slug) => ({ slug, title: `A ${slug}`, gives: [] }));

async function toldIf(isStopped: (run: Run) => unknown): Promise<string | undefined> {
  const played = await playAndBlame({ design: designOfSheet(emptySheet), load: 100, own }, (run) =>
    Promise.resolve(
      isStopped(run) ? { failure: { kind: 'timeout', message: 'Stopped.' } } : { trace: {} as Measured },
    ),
  );
  return 'failure' in played ? played.failure.message : undefined;
}

test('of several katas, the one that loops is named', async () => {
  expect(await toldIf((run) => run.own?.some(({ slug }) => slug === 'cache'))).toBe(
    'No request gets through “A cache”. Stopped.',
  );
});

test('a run that is only long is no fault of the design', async () => {
  expect(await toldIf(({ load }) => load > 1)).toMatch(/^This run was stopped.*Lower the load/);
});
