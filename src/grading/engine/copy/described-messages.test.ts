import { expect, it } from 'vitest';
import { describedMessageChecks } from './described-messages.ts';

const sent = [
  { to: 'van', message: { id: 'order-1', commit: true } },
  { to: 'van', message: { id: 'order-2', abort: true } },
  { to: 'bank', message: null },
];
const surplus = "(sentTo('van')).not.toContainEqual({ id: 'order-1', commit: true });";
const missing = "(sentTo('van')).toContainEqual(expect.objectContaining({ id: 'order-1', abort: true }));";

it.each([
  ['toEqual', ['abort order-1 to van'], [surplus, missing]],
  ['toContain', 'abort order-1 to van', [missing]],
  ['not.toContain', 'commit order-1 to van', [surplus]],
  ['toContain', 'abort order-1 to nobody', []],
])('turns `%s` with %j into checks of messages', (matcher, expected, checks) => {
  const assertion = { actual: ['commit order-1 to van'], matcher, args: [expected] };
  expect(describedMessageChecks(assertion, ['bank', 'van'], sent, sent)).toEqual(checks);
});
