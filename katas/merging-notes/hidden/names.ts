import { expect, it } from 'vitest';
import { story } from 'lockstep/kit';
import { phones, sent, similarTexts, type Replica, type Shared } from './phones';

/** A class that keeps things under keys. */
interface Keyed<T extends Replica> {
  /** As in ‘a set’. */
  what: string;
  Class: Shared<T>;
  put: (replica: T, key: string) => void;
  drop: (replica: T, key: string) => void;
  has: (replica: T, key: string) => boolean;
}

/** What people join names with. */
const separators = ['', ':', ' ', ',', '|', '-', '/', '#', '@', '_', '.', '\0'];
const why =
  'Joined without care, the 11th edit of ‘a’ has the name of the 1st of ‘a1’: one goes, and takes the other along.';

export const keepsNamesApart = <T extends Replica>({ what, Class, put, drop, has }: Keyed<T>) => {
  /** Puts these keys, merges all, drops the first writer’s keys somewhere else, and says what is left of all. */
  const leftOf = (writers: readonly (readonly [name: string, keys: readonly string[]])[]): string[] => {
    const [all, other] = [new Class('all'), new Class('other')];
    for (const [name, keys] of writers) {
      const writer = new Class(name);
      for (const key of keys) put(writer, key);
      all.merge(sent(writer.state()));
    }
    other.merge(sent(all.state()));
    for (const key of writers[0]?.[1] ?? []) drop(other, key);
    all.merge(sent(other.state()));
    return writers.flatMap(([, keys]) => keys).filter((key) => has(all, key));
  };

  it(
    `${what} gives no new edit the name of one that was taken back before a restart`,
    story('Others remember the name, and take the new edit for the one that is gone.', (s) => {
      const { ann, bob, merge, restart } = phones(s, Class, 'ann', 'bob');
      put(ann, 'tent');
      merge('bob', 'ann');
      drop(ann, 'tent');
      put(restart('ann'), 'map');
      merge('bob', 'ann');
      expect(
        ['map', 'tent'].filter((key) => has(bob, key)),
        'what bob has',
      ).toEqual(['map']);
    }),
  );

  it(
    `${what} keeps apart replicas whose names run together with numbers`,
    story(why, (s) => {
      const dozen = Array.from({ length: 12 }, (_, i) => `key ${i}`);
      for (const other of ['a1', '1a']) {
        s.say(
          `‘a’ writes 12 keys and ‘${other}’ two more; what one of them wrote is taken back, and the rest stays`,
        );
        expect(
          leftOf([
            ['a', dozen],
            [other, ['x', 'y']],
          ]),
        ).toEqual(['x', 'y']);
        expect(
          leftOf([
            [other, ['x', 'y']],
            ['a', dozen],
          ]),
        ).toEqual(dozen);
      }
    }),
  );

  it(
    `${what} keeps apart keys and names that run together`,
    story(why, (s) => {
      for (const sign of separators) {
        const [key, name] = [`x${sign}a`, `a${sign}1`];
        s.say(`‘${name}’ writes ‘x’, and ‘1’ writes ‘${key}’; one is taken back, and the other stays`);
        expect(
          leftOf([
            [name, ['x']],
            ['1', [key]],
          ]),
        ).toEqual([key]);
        expect(
          leftOf([
            ['1', [key]],
            [name, ['x']],
          ]),
        ).toEqual(['x']);
      }
    }),
  );

  it(
    `${what} keeps apart keys that differ only in case, spaces, leading zeros or Unicode form`,
    story('Texts are the same only if === says so. Removing one must leave the others.', (s) => {
      for (const gone of similarTexts) {
        const { ann, bob, merge } = phones(s, Class, 'ann', 'bob');
        for (const key of similarTexts) put(ann, key);
        merge('bob', 'ann');
        drop(bob, gone);
        merge('ann', 'bob');
        expect(similarTexts.filter((key) => has(ann, key))).toEqual(
          similarTexts.filter((key) => key !== gone),
        );
      }
    }),
  );

  it(
    `${what} passes on a removal when 40 replicas have written`,
    story('A version vector that drops replicas can no longer tell a removed edit from a new one.', (s) => {
      s.say('40 replicas write one key each; another removes the key of one of them');
      const writers = Array.from({ length: 40 }, (_, i): [string, string[]] => [`phone ${i}`, [`key ${i}`]]);
      expect(leftOf(writers)).toEqual(writers.slice(1).flatMap(([, keys]) => keys));
    }),
  );
};
