import { expect, it } from 'vitest';
import { timeoutFailure } from './interruptions.ts';
import type { Overrun } from './watchdog.ts';

it.each([
  ['test', false, 1, 'running after 50 ms', 'usual cause is an infinite loop'],
  ['test', false, 3, 'running after 50 ms', '3 times slower'],
  ['test', true, 3, 'waiting after 50 ms', 'promise'],
  ['call', true, 1, 'call was still waiting', 'future'],
  ['call', false, 1, 'call was still running', 'endless iterator'],
  ['stage', false, 1, 'remaining tests', 'infinite loop'],
])('explains the timeout of a %s (waiting: %s, slowdown: %i)', (scope, isWaiting, slowdown, message, why) => {
  const failure = timeoutFailure({ scope, isWaiting, slowdown, afterMs: 50.2 } as Overrun);
  expect(failure.message).toContain(message);
  expect(failure.why).toContain(why);
  expect(failure.code).toBe(scope === 'stage' ? 'stage-time-limit' : undefined);
});
