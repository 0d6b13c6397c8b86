import { expect, it } from 'vitest';
import { announcement, formatBody, responseNote, statusLine } from './format.ts';

const json = [['content-type', 'application/json; charset=utf-8']] as const;
const request = { method: 'HEAD', target: '/a', headers: [], body: '' };
const response = {
  status: 302,
  statusText: '',
  headers: [['location', '/b']] as const,
  bytes: 3,
  body: 'abc',
};

it('gives JSON its lines, and leaves alone what that would change', () => {
  expect(formatBody('{"a":[1]}', json)).toBe('{\n  "a": [\n    1\n  ]\n}');
  for (const kept of ['{"a":9007199254740993}', '{"a":1,"a":2}', '{ "a": 1 }', '{broken']) {
    expect(formatBody(kept, json)).toBe(kept);
  }
  expect(formatBody('{"a":1}', [])).toBe('{"a":1}');
});

it('names a status that the handler did not name, and keeps the name that it gave', () => {
  expect(statusLine(response)).toBe('302 Found');
  expect(statusLine({ ...response, statusText: 'Over There' })).toBe('302 Over There');
  expect(statusLine({ ...response, status: 299 })).toBe('299');
});

it('speaks an answer: what was asked, what came, where it leads, what failed', () => {
  const answer = { response, durationMs: 1, lines: [] };
  expect(announcement(request, answer)).toBe('HEAD /a: 302 Found, to /b.');
  const failure = { kind: 'error' as const, message: 'no links' };
  expect(announcement(request, { failure, durationMs: 1, lines: [] })).toBe('HEAD /a: no links');
});

it('says that a server leaves out the body of an answer to HEAD', () => {
  expect(responseNote(request, response)).toMatch(/leave out this body/);
  expect(responseNote({ ...request, method: 'GET' }, response)).toBeUndefined();
  expect(responseNote(request, { ...response, bytes: 0 })).toBeUndefined();
});
