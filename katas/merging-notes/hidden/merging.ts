/** The rules that hold for all four classes, as tests of one of them. */
import { expect, it } from 'vitest';
import { story } from 'lockstep/kit';
import { phones, sent, similarTexts, type Replica, type Shared } from './phones';

/** A class, edits of which none touches what another did, and what is shown after the first so many. */
export interface Subject<T extends Replica> {
  /** As in ‘a set’. */
  what: string;
  Class: Shared<T>;
  edit: (replica: T, i: number) => void;
  show: (replica: T) => unknown;
  after: (count: number) => unknown;
}

/** Names that get lost in a plain object, or mixed up with a number or a separator. */
const names = [
  'a',
  'a1',
  '1a',
  '1',
  '',
  '__proto__',
  'constructor',
  'a:1',
  'a 1',
  'a,b|c/d-e@f#g_h.i;1',
  '😀',
  ...similarTexts,
];

const freeze = <T>(value: T): T => {
  if (typeof value === 'object' && value !== null) Object.values(Object.freeze(value)).forEach(freeze);
  return value;
};

/** Takes everything out of what somebody has been given. */
const wreck = (value: unknown): void => {
  if (typeof value !== 'object' || value === null) return;
  Object.values(value).forEach(wreck);
  if (Array.isArray(value)) value.length = 0;
  else for (const key of Object.keys(value)) Reflect.deleteProperty(value, key);
};

/** What JSON would drop or turn into something else. */
const unfit = (value: unknown): unknown[] => {
  if (Array.isArray(value)) return value.flatMap(unfit);
  if (Object.prototype.toString.call(value) === '[object Object]')
    return Object.values(value as object).flatMap((part) => (part === undefined ? [] : unfit(part)));
  return value === null || ['string', 'boolean'].includes(typeof value) || Number.isFinite(value)
    ? []
    : [value];
};

export const keepsTheRulesOfMerging = <T extends Replica>({ what, Class, edit, show, after }: Subject<T>) => {
  it(
    `${what} passes on what it has merged`,
    story('Ann never meets Cem. What Bob carries from one to the other is all that they have.', (s) => {
      const { ann, bob, cem, merge } = phones(s, Class, 'ann', 'bob', 'cem');
      edit(ann, 0);
      merge('bob', 'ann');
      edit(bob, 1);
      merge('cem', 'bob');
      expect(show(cem)).toEqual(after(2));
    }),
  );

  it(
    `${what} takes no harm from a state that comes twice, late, or back to whom it came from`,
    story('Messages are sent again when nobody answers, and overtake each other on the way.', (s) => {
      const { ann, bob, merge, plain } = phones(s, Class, 'ann', 'bob');
      edit(ann, 0);
      const old = JSON.stringify(plain('ann').state());
      merge('bob', 'ann', 'ann');
      expect(show(bob)).toEqual(after(1));
      edit(bob, 1);
      merge('ann', 'bob', 'bob');
      edit(ann, 2);
      merge('bob', 'ann');
      s.say('both merge what ann’s state was at the beginning');
      for (const name of ['ann', 'bob'] as const) plain(name).merge(JSON.parse(old) as never);
      expect(show(ann)).toEqual(after(3));
      expect(show(bob)).toEqual(after(3));
    }),
  );

  it(
    `${what} that is made anew from its last state goes on from there`,
    story(
      'A phone is switched off every night. In the morning its edits must not pass for old ones.',
      (s) => {
        const { ann, bob, merge, restart } = phones(s, Class, 'ann', 'bob');
        edit(ann, 0);
        edit(ann, 1);
        merge('bob', 'ann');
        const told = restart('ann');
        edit(told, 2);
        merge('bob', 'ann');
        expect(show(told)).toEqual(after(3));
        expect(show(bob)).toEqual(after(3));
      },
    ),
  );

  it(
    `${what} has a state of plain data`,
    story('A state is sent as text. A Map, a function or undefined does not arrive.', (s) => {
      const { ann, plain } = phones(s, Class, 'ann');
      for (const i of [0, 1]) edit(ann, i);
      const state = plain('ann').state();
      s.say('look for what is no plain data in ann.state()');
      expect(unfit(state)).toEqual([]);
    }),
  );

  it(
    `${what} shares nothing with the states that it returns and is given`,
    story('Two replicas in one program that share an array edit each other, and nobody sees how.', (s) => {
      const { ann, bob, plain } = phones(s, Class, 'ann', 'bob');
      edit(ann, 0);
      edit(ann, 1);
      s.say('bob merges ann’s state as it is, frozen and not as a copy');
      const state = freeze(plain('ann').state());
      const before = JSON.stringify(state);
      plain('bob').merge(state as never);
      edit(bob, 2);
      expect(show(ann)).toEqual(after(2));
      edit(ann, 3);
      expect(show(bob)).toEqual(after(3));
      s.say('the state that ann returned is still what it was');
      expect(JSON.stringify(state)).toBe(before);
      s.say('bob merges another, and whoever gave it to him deletes all that is in it');
      const given = plain('ann').state();
      plain('bob').merge(given as never);
      const shown = show(plain('ann'));
      wreck(given);
      expect(show(ann)).toEqual(shown);
      expect(show(bob)).toEqual(after(4));
    }),
  );

  it(
    `${what} takes any text for the name of a replica`,
    story('People choose the names. Two that are taken for one lose what one of them has done.', (s) => {
      const all = new Class('all');
      s.say('‘a’ edits 11 times, and replicas with other names once each; one more merges them all');
      let count = 0;
      for (const name of names) {
        const replica = new Class(name);
        for (let left = name === 'a' ? 11 : 1; left > 0; left--) edit(replica, count++);
        all.merge(sent(replica.state()));
        expect({ [`after ‘${name}’`]: show(all) }).toEqual({ [`after ‘${name}’`]: after(count) });
      }
    }),
  );

  it(
    `${what} goes on from its last state under any name`,
    story('A replica has to find its own edits in its state, whatever signs its name has.', (s) => {
      for (const name of names) {
        s.say(`‘${name}’ edits, is made anew from its state, and edits again; another merges both states`);
        const [before, again, other] = [new Class(name), new Class(name), new Class('other')];
        edit(before, 0);
        again.merge(sent(before.state()));
        edit(again, 1);
        for (const replica of [before, again]) other.merge(sent(replica.state()));
        expect(show(other), `what the other shows of ‘${name}’`).toEqual(after(2));
      }
    }),
  );
};
