import { expect, it } from 'vitest';
import { mayBoot, shouldBoot } from './permission.ts';

it.each([
  ['localhost', undefined, true],
  ['course.localhost', undefined, true],
  ['127.0.0.1', undefined, true],
  ['[::1]', undefined, true],
  ['lockstep.example', undefined, false],
  ['localhost.example', undefined, false],
  ['lockstep.example', '', false],
  ['lockstep.example', 'wc_api_key', true],
])('on %s with the key %o a WebContainer may boot: %s', (hostname, key, may) => {
  expect(mayBoot(hostname, key)).toBe(may);
});

it.each([
  ['Mozilla/5.0 (iPhone; CPU iPhone OS 18_0 like Mac OS X)', 5, false],
  ['Mozilla/5.0 (iPad; CPU OS 18_0 like Mac OS X) CriOS/130.0', 5, false],
  ['Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7)', 5, false],
  ['Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7)', 0, true],
  ['Mozilla/5.0 (Windows NT 10.0; Win64; x64)', 10, true],
  ['Mozilla/5.0 (Linux; Android 10; K)', 5, true],
])('%s with %i touch points boots automatically: %s', (userAgent, maxTouchPoints, boots) => {
  const preferences = ['auto', 'webcontainer', 'worker'] as const;
  const found = preferences.map((preference) => shouldBoot(preference, { userAgent, maxTouchPoints }));
  expect(found).toEqual([boots, true, false]);
});
