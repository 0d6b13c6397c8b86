import { expect, it } from 'vitest';
import { failureText } from './failure-text.ts';
import { readTraceback } from './traceback.ts';

const frame = { file: 'a.py', line: 3, function: 'get', source: 'raise' };
const raised = { name: 'KeyError', message: '', frames: [frame] };

it.each(['cause', 'context', 'group'])('keeps the link %s', (link) => {
  expect(readTraceback([{ ...raised, link }])).toEqual([{ ...raised, link }]);
});

it('drops invalid fields and frames', () => {
  const frames = [null, { ...frame, line: 0 }, { ...frame, omittedBefore: -1 }];
  expect(readTraceback([{ ...raised, message: 4, link: 'other', frames }])).toEqual([raised]);
  expect(readTraceback([{ ...raised, frames: [] }])).toBeUndefined();
  expect(readTraceback('text')).toBeUndefined();
});

it('is copied in Python’s format', () => {
  const traceback =
    readTraceback([{ ...raised, link: 'cause', frames: [{ ...frame, omittedBefore: 7 }] }]) ?? [];
  expect(failureText({ kind: 'error', message: 'Failed', traceback })).toMatch(
    /caused this one:\s+… 7 more calls …\s+File "a.py", line 3, in get\s+raise\s+KeyError$/,
  );
});
