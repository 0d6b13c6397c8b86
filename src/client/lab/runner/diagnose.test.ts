import { expect, test } from 'vitest';
import type { Measurement, RunConfig } from '../../../lab/engine/figure-api.ts';
import { runAndDiagnose } from './diagnose.ts';
import { designOfSheet, emptySheet } from '../editor/sheet/sheet.ts';

const own = ['ring', 'cache'].map((slug) => ({ slug, title: `A ${slug}`, gives: [] }));

async function messageIf(isStopped: (run: RunConfig) => unknown): Promise<string | undefined> {
  const played = await runAndDiagnose({ design: designOfSheet(emptySheet), load: 100, own }, (run) =>
    Promise.resolve(
      isStopped(run) ? { failure: { kind: 'timeout', message: 'Stopped.' } } : { trace: {} as Measurement },
    ),
  );
  return 'failure' in played ? played.failure.message : undefined;
}

test('names the kata that loops', async () => {
  expect(await messageIf((run) => run.own?.some(({ slug }) => slug === 'cache'))).toBe(
    'No request completes with your solution to “A cache”. Stopped.',
  );
});

test('blames no kata for a run that is merely long', async () => {
  expect(await messageIf(({ load }) => load > 1)).toMatch(/^This run was stopped.*Lower the load/);
});
