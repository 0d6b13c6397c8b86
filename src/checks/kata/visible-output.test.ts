import { expect, it } from 'vitest';
import { visibleOutput } from './visible-output.ts';
import { failure, stage, trial } from './trial-fixture.ts';

it('hears all that a learner would read', () => {
  const line = (text: string) => ({ level: 'log', text }) as const;
  const detailed = failure({ message: 'm', story: ['s1', 's2'], expected: 'e', received: 'r', why: 'w' });
  const tests = {
    'x › title': { outcome: 'failed', failures: [detailed], console: [line('printed')] },
  } as const;
  const outsideTests = { failures: [failure({ message: 'in a hook' })], console: [line('outside')] };
  const death = { state: 'failed', death: failure({ message: 'the end' }) } as const;
  const texts = visibleOutput([trial([stage('a', tests, outsideTests)], {}, death)]).map(({ text }) => text);
  expect(texts).toEqual(
    expect.arrayContaining([
      'x › title',
      'm',
      's1',
      's2',
      'e',
      'r',
      'w',
      'printed',
      'in a hook',
      'outside',
      'the end',
    ]),
  );
});
