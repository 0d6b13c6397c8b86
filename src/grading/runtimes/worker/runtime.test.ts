import { afterEach, expect, it, vi } from 'vitest';
import type { Job } from '../../core/runtime.ts';
import { createWorkerRuntime } from './runtime.ts';

afterEach(() => void vi.unstubAllGlobals());

/** A page whose frames load, on a host that responds to requests for the engine with `engine`. */
function openPage(engine: () => Response) {
  const window = new EventTarget();
  const frames = { inserted: 0, connected: new Set<object>() };
  vi.stubGlobal('navigator', { onLine: true });
  vi.stubGlobal('addEventListener', window.addEventListener.bind(window));
  vi.stubGlobal('removeEventListener', window.removeEventListener.bind(window));
  vi.stubGlobal('fetch', async (url: string) => (url === '/engine.js' ? engine() : new Response()));
  vi.stubGlobal('document', {
    createElement() {
      const frame = Object.assign(new EventTarget(), {
        contentWindow: {},
        setAttribute: () => undefined,
        remove: () => frames.connected.delete(frame),
      });
      return frame;
    },
    body: {
      append(frame: { contentWindow: object }) {
        frames.inserted += 1;
        frames.connected.add(frame);
        const message = { source: frame.contentWindow, data: { type: 'loaded' } };
        setTimeout(() => window.dispatchEvent(Object.assign(new Event('message'), message)), 5);
      },
    },
  });
  const onSiteUpdated = vi.fn();
  const runtime = createWorkerRuntime({
    sandboxUrl: '/sandbox.html',
    engineUrl: '/engine.js',
    onSiteUpdated,
  });
  const run = () => runtime.run({} as Job, () => undefined, new AbortController().signal);
  return { frames, onSiteUpdated, run };
}

const unreachable = (): never => {
  throw new TypeError('Failed to fetch');
};

it.for([
  { engine: unreachable, reason: 'cannot be reached', updates: 0 },
  { engine: () => new Response('', { status: 500 }), reason: 'HTTP 500', updates: 0 },
  { engine: () => new Response('', { status: 404 }), reason: 'has been updated', updates: 2 },
])('leaves no frame behind if the engine fails with $reason', async ({ engine, reason, updates }) => {
  const { frames, onSiteUpdated, run } = openPage(engine);
  for (let attempt = 0; attempt < 2; attempt += 1)
    expect(await run()).toEqual({ how: 'died', reason: expect.stringContaining(reason) });
  expect(frames.inserted).toBe(2);
  await expect.poll(() => frames.connected.size).toBe(0);
  expect(onSiteUpdated).toHaveBeenCalledTimes(updates);
});
