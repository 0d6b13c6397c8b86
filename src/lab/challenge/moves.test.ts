import { expect, it } from 'vitest';
import { challengeWith } from './challenge-fixture.ts';
import { movesFrom, withoutComponent } from './moves.ts';
import type { Parts } from './schema.ts';

const users = { calls: [{ to: 'app' }] };

it.each<[string, unknown, unknown, unknown[]]>([
  ['cores', [2, 4, 8], 4, [2, 8]],
  // The minimum; half, four fifths, five quarters and double, within the range; and steps of one for small counts.
  ['instances', { min: 2, max: 30 }, 20, [2, 10, 16, 25, 30, 19, 21]],
  ['slots', { min: 10, max: 900 }, 104, [10, 52, 83, 130, 208]],
  ['ms', { min: 0.5, max: 9 }, 2, [0.5, 1, 1.6, 2.5, 4]],
  ['maxInstances', [4, 8], 4, [8, undefined]],
])('varies `%s` within %j from %j', (name, choice, value, expected) => {
  const challenge = challengeWith({ app: { kind: 'service', choose: { [name]: choice } } });
  const parts = { users, app: { [name]: value } };
  const moves = movesFrom(challenge, parts).filter(({ target }) => target === `app.${name}`);
  expect(new Set(moves.map((move) => move.apply(parts).app?.[name]))).toEqual(new Set(expected));
});

it('changes or removes one call, and drops what nothing reaches any more', () => {
  const challenge = challengeWith({
    app: { kind: 'service', required: true, calls: { choose: { idempotent: 'any' } } },
    db: { kind: 'database' },
    mail: { kind: 'external' },
  });
  const parts = { users, app: { calls: [{ to: 'db' }, { to: 'mail' }] }, db: {}, mail: {} };
  const resultsFor = (target: string): Parts[] =>
    movesFrom(challenge, parts)
      .filter((move) => move.target.startsWith(target))
      .map((move) => move.apply(parts));
  expect(resultsFor('app.calls[1] (mail)')).toEqual([
    { users, app: { calls: [{ to: 'db' }] }, db: {} },
    { ...parts, app: { calls: [{ to: 'db' }, { to: 'mail', idempotent: true }] } },
  ]);
  expect(movesFrom(challenge, parts).map(({ text }) => text)).not.toContain('app: removed');
  expect(movesFrom(challenge, parts).filter(({ target }) => target === 'mail')).toMatchObject([
    { text: 'mail: removed' },
  ]);
});

it('makes a fallback in the place of a removed call', () => {
  const calls = [
    { to: 'db', when: 'write' },
    { to: 'spare', when: 'fallback' },
  ];
  expect(withoutComponent({ app: { calls }, db: {} }, 'db', false)).toEqual({
    app: { calls: [{ to: 'spare', when: 'write' }] },
  });
});
