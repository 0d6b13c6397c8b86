import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { fetchSiteJson } from './fetch-json.ts';
import { loadWithRetry } from './load-with-retry.ts';

const fetch = vi.fn<() => Promise<Response>>();
const say = vi.fn<(trouble: string) => void>();
const dispatchEvent = vi.fn<(event: CustomEvent<AbortSignal>) => void>();
const load = (signal?: AbortSignal): Promise<unknown> =>
  loadWithRetry('The list', () => fetchSiteJson('list.json'), say, signal);

beforeEach(() => {
  vi.useFakeTimers().resetAllMocks();
  vi.stubGlobal('addEventListener', vi.fn()).stubGlobal('removeEventListener', vi.fn());
  vi.stubGlobal('dispatchEvent', dispatchEvent);
  vi.stubGlobal('fetch', fetch.mockRejectedValue(new TypeError('Failed to fetch')));
});
afterEach(() => void vi.useRealTimers().unstubAllGlobals().restoreAllMocks());

it('says each reason once, and has the file within ten seconds of its return', async () => {
  const loading = load();
  await vi.advanceTimersByTimeAsync(300_000);
  fetch.mockResolvedValue(new Response('', { status: 404 }));
  await vi.advanceTimersByTimeAsync(60_000);
  fetch.mockResolvedValue(Response.json([1]));
  await vi.advanceTimersByTimeAsync(10_000);
  expect(await loading).toEqual([1]);
  expect(say.mock.calls.flat()).toEqual([
    expect.stringContaining('no connection'),
    expect.stringContaining('updated'),
  ]);
});

it('asks for a new page while the file is gone, and takes that back when it has come', async () => {
  const loading = load();
  await vi.advanceTimersByTimeAsync(60_000);
  expect(dispatchEvent).not.toHaveBeenCalled();
  fetch.mockResolvedValue(new Response('', { status: 403 }));
  await vi.advanceTimersByTimeAsync(60_000);
  const wishes = dispatchEvent.mock.calls.map(([{ detail }]) => detail);
  expect(wishes.map(({ aborted }) => aborted)).toEqual([false]);
  fetch.mockResolvedValue(Response.json([1]));
  await vi.advanceTimersByTimeAsync(10_000);
  await loading;
  expect(wishes.map(({ aborted }) => aborted)).toEqual([true]);
});

it('stops asking when it is no longer wanted', async () => {
  const wanted = new AbortController();
  const loading = load(wanted.signal);
  await vi.advanceTimersByTimeAsync(1);
  wanted.abort();
  expect(await loading).toBeUndefined();
  expect(fetch).toHaveBeenCalledOnce();
});

it('does not wait for a file that has come and is of no use', async () => {
  vi.spyOn(console, 'error').mockReturnValue();
  fetch.mockResolvedValue(new Response('<html>'));
  expect(await load()).toBeUndefined();
  expect(say).toHaveBeenCalledExactlyOnceWith('The list could not be loaded. Reload the page to try again.');
});
