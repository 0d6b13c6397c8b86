import { expect, it } from 'vitest';
import { print, story } from 'lockstep/kit';
import { cut, edited } from './model';
import { invert, type Operation } from './ot-editor';

const invertsTo = (
  title: string,
  why: string,
  ...cases: [text: string, operation: Operation, inverse: Operation][]
) =>
  it(
    title,
    story(why, (s) => {
      const [run] = s.spy('invert', invert);
      for (const [text, operation, inverse] of cases) {
        s.say(`${print(text)} has become ${print(edited(text, operation))}`);
        expect(run(operation, text)).toEqual(inverse);
        expect(edited(edited(text, operation), inverse)).toBe(text);
      }
    }),
  );

invertsTo(
  'deletes what was inserted',
  'To take back an insert, it is enough to know how long it was.',
  ['ab', [1, 'xyz', 1], [1, cut(3), 1]],
  ['', ['😀x'], [cut(2)]],
);

invertsTo(
  'inserts again what was deleted',
  'The operation only says how much was deleted. What it was is known from the text before it.',
  ['abcd', [1, cut(2), 1], [1, 'bc', 1]],
  ['a😀🚀d', [2, cut(1), 1], [2, '🚀', 1]],
  ['ab', [cut(2)], ['ab']],
);

invertsTo(
  'takes a replacement back',
  'Both halves of it are undone together, the returning text first: that is the normal form.',
  ['abcd', [1, 'xyz', cut(2), 1], [1, 'bc', cut(3), 1]],
  ['abcd', ['x', cut(1), 1, cut(1), 'y', 1], ['a', cut(1), 1, 'c', cut(1), 1]],
);

invertsTo(
  'has nothing to take back of an operation which changes nothing',
  'The operation without effect is its own inverse.',
  ['abc', [3], [3]],
  ['', [], []],
);

invertsTo(
  'finds deleted text again behind what was inserted and deleted before it',
  'Places in an operation count in the text before it, not in what has been built so far.',
  ['abcdef', ['xyz', 2, cut(1), 1, 'uvw', cut(1), 1], [cut(3), 2, 'c', 1, 'e', cut(3), 1]],
);

invertsTo(
  'inverts an operation in any form like its normal form',
  'An undo must not depend on how the edit was written down.',
  ['abcd', [1, cut(1), 0, 'x', cut(1), '', 1], [1, 'bc', cut(1), 1]],
);

invertsTo(
  'inverts inserted and deleted digits as text, not as counts',
  'In JavaScript "3" > 0 is true. Only the type tells an insert from a count.',
  ['a0', ['30', 1, cut(1)], [cut(2), 1, '0']],
  ['7', ['-1', cut(1)], ['7', cut(2)]],
);

invertsTo(
  'brings back deleted characters in the Unicode form that they had',
  'A normalized text has another length, so later operations no longer fit it.',
  ['e\u0301\u00e9', [cut(3)], ['e\u0301\u00e9']],
);
