import { expect, it } from 'vitest';
import { scriptedRuntime, type ScriptedResult } from './runtime-fixture.ts';
import { playScene } from './scene.ts';

it.each<[ScriptedResult, object]>([
  [{ value: [1] }, { trace: [1] }],
  [{}, { failure: { kind: 'error' } }],
  [{ failure: { kind: 'error', message: 'Broken' } }, { failure: { message: 'Broken' } }],
  [
    { failure: { kind: 'timeout', message: '' } },
    { failure: { message: expect.stringContaining('after 2000 ms') } },
  ],
])('gives a figure the outcome of %j', async (result, expected) => {
  expect(await playScene('', {}, null, scriptedRuntime(result))).toMatchObject(expected);
});
