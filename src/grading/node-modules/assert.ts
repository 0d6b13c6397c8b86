/** `node:assert`: the `assert` package, whose comparisons `patches.ts` brings up to date. */
import assert from 'assert/build/assert.js';
import { refuseMembers } from './errors.ts';

for (const variant of [assert, assert.strict]) {
  refuseMembers(variant, 'assert', 'partialDeepStrictEqual', 'use `expect(…).toMatchObject(…)`');
  refuseMembers(variant, 'assert', 'CallTracker', 'use `vi.fn()`');
  refuseMembers(variant, 'assert', 'Assert', 'call the functions of `assert` directly');
}

export { assert };
