import { expect, it } from 'vitest';
import { fc, property, story } from 'lockstep/kit';
import { SharedText } from './merging-notes';
import { phones, refusal, same } from './phones';

it(
  'inserts behind so many characters, and deletes the ones that follow',
  story('Before it can be shared, it has to be a text.', (s) => {
    const { ann } = phones(s, SharedText, 'ann');
    expect(ann.toString()).toBe('');
    ann.insert(0, 'late');
    ann.insert(0, 'Up ');
    ann.insert(7, '.');
    ann.insert(3, 'very ');
    expect(ann.toString()).toBe('Up very late.');
    ann.delete(3, 5);
    ann.delete(0, 0);
    ann.insert(7, '');
    expect(ann.toString()).toBe('Up late.');
  }),
);

it(
  'counts an emoji as one character, and never cuts it in two',
  story('JavaScript’s length says 2 for 😀. Half of one is a character that no screen can show.', (s) => {
    const { ann, bob, merge } = phones(s, SharedText, 'ann', 'bob');
    ann.insert(0, '😀🏔b');
    ann.insert(1, 'a');
    ann.delete(2, 1);
    expect(ann.toString()).toBe('😀ab');
    merge('bob', 'ann');
    bob.insert(0, '🚀');
    bob.delete(1, 1);
    expect(bob.toString()).toBe('🚀ab');
  }),
);

it(
  'takes each code point for a character, also an accent, a joiner and U+0000',
  story(
    'Places are counted in code points. One that is dropped, or joined to its neighbour, moves all behind it.',
    (s) => {
      const { ann, bob, merge } = phones(s, SharedText, 'ann', 'bob');
      ann.insert(0, 'e\u0301\0👩\u200d🚀\r\nabcdef');
      merge('bob', 'ann');
      bob.delete(8, 1);
      expect(bob.toString(), 'the text without its ninth code point').toBe('e\u0301\0👩\u200d🚀\r\nbcdef');
      bob.insert(0, '\u00e9');
      bob.delete(1, 2);
      expect(bob.toString(), 'the text with a precomposed é').toBe('\u00e9\0👩\u200d🚀\r\nbcdef');
    },
  ),
);

it(
  'refuses a place and a count that the text has no room for with a RangeError, and does nothing',
  story(
    'A place that is out of the text was counted in another one. Guessing puts the words anywhere.',
    (s) => {
      const { ann } = phones(s, SharedText, 'ann');
      ann.insert(0, 'a😀bc');
      ann.delete(2, 2);
      for (const at of [-1, 3, 0.5, NaN, Infinity]) {
        for (const text of ['x', ''])
          expect(
            refusal(() => ann.insert(at, text), at),
            `insert(${at}, '${text}')`,
          ).toBe('RangeError');
        expect(
          refusal(() => ann.delete(at, 0), at),
          `delete(${at}, 0)`,
        ).toBe('RangeError');
      }
      for (const count of [-1, 2, 0.5, NaN, Infinity])
        expect(
          refusal(() => ann.delete(1, count), count),
          `delete(1, ${count})`,
        ).toBe('RangeError');
      expect(ann.toString()).toBe('a😀');
    },
  ),
);

const edit = fc.record({
  at: fc.nat(12),
  count: fc.nat(3),
  text: fc.string({ unit: fc.constantFrom('a', 'b', '😀', '\n'), maxLength: 3 }),
});

it(
  'does to its text what an array of characters would do',
  property(
    {
      why: 'Whoever writes alone must not notice that the text can be shared.',
      seed: 4,
      runs: 100,
      of: fc.array(edit, { maxLength: 12 }),
    },
    (edits, s) => {
      const { ann } = phones(s, SharedText, 'ann');
      const characters: string[] = [];
      for (const { at, count, text } of edits) {
        const place = Math.min(at, characters.length);
        const gone = Math.min(count, characters.length - place);
        ann.delete(place, gone);
        ann.insert(place, text);
        characters.splice(place, gone, ...text);
        const [shown, expected] = [ann.toString(), characters.join('')];
        if (!same(shown, expected)) expect(shown).toBe(expected);
      }
    },
  ),
);
