import { expect, it } from 'vitest';
import { story } from 'lockstep/kit';
import { SharedText } from './merging-notes';
import { phones } from './phones';

it(
  'handles a paste of 15,000 characters',
  { tags: ['edge'] },
  story(
    'A long paste makes a tree as deep as the text is long, so a recursive traversal overflows the stack.',
    (s) => {
      const { plain, merge } = phones(s, SharedText, 'ann', 'bob');
      const book = 'A hut, a hill, a hat. '.repeat(700).slice(0, 15_000);
      s.say('ann pastes 15,000 characters');
      plain('ann').insert(0, book);
      merge('bob', 'ann');
      expect(plain('bob').toString() === book).toBe(true);
      s.say('bob inserts a character in the middle');
      plain('bob').insert(7_000, '!');
      merge('ann', 'bob');
      expect(plain('ann').toString().length).toBe(15_001);
      expect(plain('ann').toString().charAt(7_000)).toBe('!');
    },
  ),
);

it(
  'handles 1,000 single inserts in the middle',
  story(
    'Fractional positions run out of floating-point precision after about 50 inserts at one place.',
    (s) => {
      const { plain, merge } = phones(s, SharedText, 'ann', 'bob');
      const ann = plain('ann');
      const characters: string[] = [];
      s.say('ann types 1,000 characters, each in the middle of her text');
      for (let i = 0; i < 1_000; i++) {
        const char = String.fromCharCode(97 + (i % 26));
        ann.insert(i >> 1, char);
        characters.splice(i >> 1, 0, char);
      }
      merge('bob', 'ann');
      expect(plain('bob').toString() === characters.join('')).toBe(true);
    },
  ),
);

it(
  'merges with an offline replica after most of a long text was deleted',
  story(
    'An offline replica still refers to the old characters. If they get new IDs or lose their tombstones, its merge duplicates or restores text.',
    (s) => {
      const { ann, bob, plain, merge } = phones(s, SharedText, 'ann', 'bob');
      ann.insert(0, '[]');
      s.say('ann inserts 100 dots at position 1, 12 times');
      for (let i = 0; i < 12; i++) plain('ann').insert(1, '.'.repeat(100));
      merge('bob', 'ann');
      bob.insert(650, 'map');
      s.say('ann deletes the 1,200 dots, 100 at a time');
      for (let i = 0; i < 12; i++) plain('ann').delete(1, 100);
      ann.insert(2, '!');
      merge('ann', 'bob');
      expect(ann.toString()).toBe('[map]!');
      merge('bob', 'ann');
      expect(bob.toString()).toBe('[map]!');
    },
  ),
);
