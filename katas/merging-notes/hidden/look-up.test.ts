import { expect, it } from 'vitest';
import { fc, story } from 'lockstep/kit';
import { SharedMap } from './merging-notes';
import { keepsTheRulesOfMerging } from './merging';
import { keepsNamesApart } from './names';
import { phones, similarTexts, twins } from './phones';
import { wander, type Done } from './wandering';

it(
  'gets the text that was set last, and undefined where there is none',
  story('Before it can be shared, it has to be a map.', (s) => {
    const { ann } = phones(s, SharedMap, 'ann');
    expect(ann.get('driver')).toBe(undefined);
    ann.set('driver', 'Zoe');
    ann.set('driver', 'Ann');
    ann.set('cook', '');
    expect(ann.get('driver')).toBe('Ann');
    expect(ann.get('cook')).toBe('');
    ann.delete('driver');
    ann.delete('guide');
    expect(ann.get('driver')).toBe(undefined);
    expect(ann.get('cook')).toBe('');
  }),
);

for (const [first, second] of [
  ['ann', 'bob'],
  ['bob', 'ann'],
] as const) {
  it(
    `shows what ${second} has set after having seen what ${first} had set, however often that was`,
    story(
      'Who corrects a text has read it. No name, no count and no clock may bring the old one back.',
      (s) => {
        const phone = phones(s, SharedMap, 'ann', 'bob');
        for (const text of ['Ann', 'Bob', 'Zoe', 'Mia']) phone[first].set('driver', text);
        phone.merge(second, first);
        phone[second].set('driver', 'Cem');
        phone.merge(first, second);
        expect(phone[first].get('driver')).toBe('Cem');
        expect(phone[second].get('driver')).toBe('Cem');
      },
    ),
  );
}

it(
  'shows the same one of two texts that were set without knowledge of each other',
  story('‘Mine first’ on both sides means that two people drive home, in one car.', (s) => {
    const { ann, bob, merge } = phones(s, SharedMap, 'ann', 'bob');
    ann.set('driver', 'Ann');
    bob.set('driver', 'Bob');
    merge('ann', 'bob');
    merge('bob', 'ann');
    expect(['Ann', 'Bob']).toContain(ann.get('driver'));
    expect(bob.get('driver')).toBe(ann.get('driver'));
  }),
);

it(
  'shows the same one of two texts though they, and the names of their replicas, look alike',
  story(
    'localeCompare calls some texts equal that differ, and sorts by the language of the phone. It settles no tie.',
    (s) => {
      s.say('two replicas are called zoë: one with U+00EB, one with e and U+0308; each writes its name');
      const { plain, merge } = phones(s, SharedMap, ...twins);
      const [one, other] = twins;
      for (const name of twins) plain(name).set('driver', name);
      merge(one, other);
      merge(other, one);
      const [first, second] = twins.map((name) => encodeURI(plain(name).get('driver') ?? ''));
      expect(second, 'what the second shows, beside the first (both percent-encoded)').toBe(first);
    },
  ),
);

it(
  'deletes a text everywhere, also one of somebody else’s',
  story('Bob still has the old text. That is no reason to have it back.', (s) => {
    const { ann, bob, merge } = phones(s, SharedMap, 'ann', 'bob');
    ann.set('driver', 'Ann');
    merge('bob', 'ann');
    bob.delete('driver');
    merge('bob', 'ann');
    expect(bob.get('driver')).toBe(undefined);
    merge('ann', 'bob');
    expect(ann.get('driver')).toBe(undefined);
  }),
);

for (const text of ['Bob', 'Ann']) {
  it(
    `keeps ‘${text}’, set while somebody else deletes ‘Ann’`,
    story(
      'To say again what is there already is to insist on it: the text was set, and nobody who saw that deleted it.',
      (s) => {
        const { ann, bob, merge } = phones(s, SharedMap, 'ann', 'bob');
        ann.set('driver', 'Ann');
        merge('bob', 'ann');
        bob.set('driver', text);
        ann.delete('driver');
        merge('ann', 'bob');
        merge('bob', 'ann');
        expect(ann.get('driver')).toBe(text);
        expect(bob.get('driver')).toBe(text);
      },
    ),
  );
}

it(
  'deletes with the text that is shown the others that were seen',
  story('Cem deletes the driver and must not find another one behind.', (s) => {
    const { ann, bob, cem, merge } = phones(s, SharedMap, 'ann', 'bob', 'cem');
    ann.set('driver', 'Ann');
    bob.set('driver', 'Bob');
    merge('cem', 'ann', 'bob');
    cem.delete('driver');
    expect(cem.get('driver')).toBe(undefined);
    merge('ann', 'cem');
    merge('bob', 'ann');
    expect([ann.get('driver'), bob.get('driver')]).toEqual([undefined, undefined]);
  }),
);

for (const [gone, left] of [
  ['ann', 'bob'],
  ['bob', 'ann'],
] as const) {
  it(
    `shows what ${left} has set once what ${gone} had set is deleted by somebody who knew only that`,
    story(
      'A text that is not shown is not lost. Who throws it away when two meet has thrown away too much.',
      (s) => {
        const phone = phones(s, SharedMap, 'ann', 'bob', 'cem');
        phone.ann.set('driver', 'Ann');
        phone.bob.set('driver', 'Bob');
        phone.merge('cem', gone);
        phone.merge(left, gone);
        phone.cem.delete('driver');
        phone.merge(left, 'cem');
        const expected = left === 'ann' ? 'Ann' : 'Bob';
        expect(phone[left].get('driver')).toBe(expected);
        phone.merge('cem', left);
        expect(phone.cem.get('driver')).toBe(expected);
      },
    ),
  );
}

it(
  'takes any text for a key, and for a text',
  story('People choose the keys. In a plain object some words mean something else.', (s) => {
    const { ann, bob, merge } = phones(s, SharedMap, 'ann', 'bob');
    const words = ['', '1', '__proto__', 'a:1', 'constructor', 'toString', '😀'];
    expect(words.filter((word) => ann.get(word) !== undefined)).toEqual([]);
    for (const word of words) ann.set(word, `${word}!`);
    merge('bob', 'ann');
    expect(words.map((word) => bob.get(word))).toEqual(words.map((word) => `${word}!`));
    for (const word of words) bob.set(word, word);
    merge('ann', 'bob');
    expect(words.map((word) => ann.get(word))).toEqual(words);
  }),
);

it(
  'replaces a text by one that is almost the same',
  story('Correcting the case or an accent is an edit. A map that skips it loses the correction.', (s) => {
    const { ann, bob, merge } = phones(s, SharedMap, 'ann', 'bob');
    for (const text of similarTexts) {
      ann.set('driver', 'zo\u00eb');
      ann.set('driver', text);
      merge('bob', 'ann');
      expect(bob.get('driver')).toBe(text);
    }
  }),
);

const roles = Array.from({ length: 30 }, (_, i) => `role ${i}`);
keepsTheRulesOfMerging<SharedMap>({
  what: 'a map',
  Class: SharedMap,
  edit: (map, i) => map.set(roles[i] as string, `somebody ${i}`),
  show: (map) => roles.map((role) => map.get(role) ?? '–').join(),
  after: (count) => roles.map((_, i) => (i < count ? `somebody ${i}` : '–')).join(),
});

keepsNamesApart<SharedMap>({
  what: 'a map',
  Class: SharedMap,
  put: (map, key) => map.set(key, 'text'),
  drop: (map, key) => map.delete(key),
  has: (map, key) => map.get(key) !== undefined,
});

interface Edit {
  key: string;
  /** Nothing, if the key was deleted. */
  text: string | undefined;
}

/** The texts of a key that nobody has replaced or deleted who had seen them. */
const textsOf = (key: string, seen: ReadonlySet<Done<Edit>>): (string | undefined)[] => {
  const edits = [...seen].filter(({ deed }) => deed.key === key);
  const live = edits.filter((edit) => !edits.some(({ seen: before }) => before.has(edit)));
  const texts = live.map(({ deed }) => deed.text).filter((text) => text !== undefined);
  return texts.length > 0 ? texts : [undefined];
};

it(
  'any three replicas show a text that nobody has replaced who had seen it',
  wander(
    {
      Class: SharedMap,
      edits: fc.record({ key: fc.constantFrom('driver', 'cook'), isGone: fc.boolean() }),
      make: (map, { key, isGone }, serial): Edit => {
        if (isGone) map.delete(key);
        else map.set(key, `Z${(serial * 7) % 10}`);
        return { key, text: isGone ? undefined : `Z${(serial * 7) % 10}` };
      },
      show: (map) => [map.get('driver') ?? null, map.get('cook') ?? null],
      judge: () => (shown: (string | null)[], seen) => {
        for (const [i, key] of ['driver', 'cook'].entries()) {
          const texts = textsOf(key, seen);
          const text = shown[i] ?? undefined;
          if (!texts.includes(text)) expect(texts, `the texts that ${key} may have`).toContain(text);
        }
      },
    },
    {
      why: 'Who has seen what decides which texts are left. Who merges last decides nothing.',
      seed: 3,
      runs: 250,
    },
  ),
);
