import { expect, it } from 'vitest';
import { failureText } from './failure-text.ts';

it('copies a failure with the steps that the page folds away', () => {
  const text = failureText({
    kind: 'assertion',
    message: 'expected 1, received 2',
    story: ['a()', '… 1 more step …', 'c()'],
    fullStory: ['a()', 'b()', 'c()'],
    expected: '1',
    received: '2',
    why: 'It counts twice.',
    location: { file: 'counter.ts', line: 3, column: 5 },
  });
  expect(text.split('\n\n')).toEqual([
    'expected 1, received 2',
    'expected  1\nreceived  2',
    'What the test did\n  a()\n  b()\n  c()',
    'Why it matters\n  It counts twice.',
    'at counter.ts:3:5',
  ]);
});

it('puts the advice on a crash first, and does not offer the test’s reason as its cause', () => {
  const text = failureText({
    kind: 'error',
    message: 'Thrown.',
    isCrash: true,
    advice: 'A cycle.',
    why: 'FIFO.',
  });
  expect(text).toBe('Thrown.\n\nA cycle.\n\nAbout the test that this error interrupted\n  FIFO.');
});

it.each(['syntax', 'unhandled', 'timeout'] as const)(
  'calls the note on a failure of kind %s an explanation',
  (kind) => {
    expect(failureText({ kind, message: 'Failed.', why: 'Note.' })).toBe('Failed.\n\nExplanation\n  Note.');
  },
);
