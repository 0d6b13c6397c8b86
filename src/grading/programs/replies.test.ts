import { expect, it } from 'vitest';
import { excerpt, readNodeReply, toException } from './replies.ts';

it('accepts null as a message', () => {
  const reply = { effects: [{ effect: 'send', to: 'n2', message: null }], state: {} };
  expect(readNodeReply(reply)).toEqual(reply);
});

it.each([
  [{ effects: null }, '`effects` must be of type array, but is null'],
  [{ effects: [{ effect: 'jump' }] }, 'is not an effect'],
  [{ effects: [{ effect: 'send', to: 'n2' }] }, 'must be any JSON, but is missing'],
  [{ effects: [], state: [] }, '`state` must be of type object or null'],
])('rejects %j', (reply, cause) => {
  expect(() => readNodeReply(reply)).toThrow(cause);
});

it('shortens long values', () => {
  expect(excerpt(123456, 3)).toBe('123…');
});

it('takes the class and the location from a reported error', () => {
  const programLocation = { file: 'a.go', line: 4 };
  expect(toException({ message: 'panic: nil', ...programLocation })).toMatchObject({
    name: 'panic',
    message: 'nil',
    programLocation,
  });
  expect(toException({ message: 'Full: 3' }).name).toBe('Error');
  expect(toException({ message: 'Full: 3', traceback: [] }).name).toBe('Full');
});
