import { expect, test } from 'vitest';
import { random, step } from '../../../kit/random.ts';
import { Rng } from './rng.ts';

test('produces the same sequence as the kit’s generator', () => {
  const rng = new Rng(random(7));
  const { uint32 } = random(7);
  const state: Parameters<typeof step>[0] = [uint32(), uint32(), uint32(), uint32()];
  for (let i = 0; i < 1_000; i += 1) expect(rng.uint32()).toBe(step(state));
});
