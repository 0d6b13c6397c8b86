import { afterEach, expect, test, vi } from 'vitest';
import { createApp } from '../../katas/url-shortener/solution/app.ts';
import { memoryStore, type Env } from '../../katas/url-shortener/solution/env.ts';

// The brief does not ask for logging, so the hidden suites cannot hold the reference solution to it.

afterEach(() => vi.restoreAllMocks());

const error = new TypeError('x is not a function');
const reject = (): Promise<never> => Promise.reject(error);
const bug = (): never => {
  throw error;
};
const validBody = JSON.stringify({ url: 'https://example.com/' });
const abortedBody = new ReadableStream({ pull: (controller) => controller.error(error) });

test.each<[string, Partial<Env>, BodyInit, number, unknown[][]]>([
  ['a store failure', { store: { ...memoryStore(), putIfAbsent: reject } }, validBody, 503, [[error]]],
  ['a key service failure', { keys: { next: reject } }, validBody, 503, [[error]]],
  ['a programming error', { random: bug }, validBody, 500, [[error]]],
  ['an invalid body', {}, '{', 400, []],
  ['an aborted upload', {}, abortedBody, 400, []],
])('the URL shortener’s status and log identify %s', async (_, overrides, body, status, logged) => {
  const log = vi.spyOn(console, 'error').mockReturnValue();
  const baseUrl = 'https://sho.rt';
  const app = createApp({ store: memoryStore(), now: () => 0, random: () => 0, baseUrl, ...overrides });
  const init = { method: 'POST', headers: { 'content-type': 'application/json' }, body, duplex: 'half' };
  const response = await app.fetch(new Request(`${baseUrl}/api/links`, init));
  expect(response.status).toBe(status);
  expect(await response.text()).not.toContain(error.message);
  expect(log.mock.calls).toEqual(logged);
});
