import { expect, it } from 'vitest';
import { story } from 'lockstep/kit';
import { Guard } from './guard';

it(
  'writes what comes with the highest token so far, as often as it comes',
  story(
    'Who has the job may write again and again. Who had it before may not, however sure they are.',
    (s) => {
      const guard = s.create('guard', Guard);
      expect(guard.value).toBe(undefined);
      expect(guard.write(3, 'ann')).toBe(true);
      expect(guard.write(3, 'ann, corrected')).toBe(true);
      expect(guard.write(5, 'bob')).toBe(true);
      expect(guard.write(3, 'ann, asleep until now')).toBe(false);
      expect(guard.write(4, 'nobody')).toBe(false);
      expect(guard.value).toBe('bob');
      expect(guard.write(5, undefined)).toBe(true);
      expect(guard.value).toBe(undefined);
    },
  ),
);

it(
  'compares tokens as numbers, as many digits as they have',
  story('As texts, 9 comes after 10. It works on the first day, and on the second it is too late.', (s) => {
    const guard = s.create('guard', Guard);
    const answers = [8, 9, 10, 9, 100, 99, 1e9, 2e9, 1e9].map((token) => guard.write(token, token));
    expect(answers).toEqual([true, true, true, false, true, false, true, true, false]);
    expect(guard.value).toBe(2e9);
  }),
);

it(
  'keeps each thing that it guards apart',
  story('Two files, two guards: a high token for one says nothing of the other.', (s) => {
    const [one, other] = [s.create('one', Guard), s.create('other', Guard)];
    one.write(9, 'a');
    expect(other.write(1, 'b')).toBe(true);
    expect([one.value, other.value]).toEqual(['a', 'b']);
  }),
);

it(
  'goes by the token alone when a write has the value that is already there',
  story('Two workers often compute the same result. The newer token must still fence off the older.', (s) => {
    const guard = s.create('guard', Guard);
    expect(guard.write(1, 'done')).toBe(true);
    expect(guard.write(3, 'done')).toBe(true);
    expect(guard.write(2, 'failed')).toBe(false);
    expect(guard.write(1, 'done')).toBe(false);
    expect(guard.value).toBe('done');
    for (const value of [{ rows: NaN }, { rows: null }]) guard.write(3, value);
    expect(guard.value).toEqual({ rows: null });
  }),
);
