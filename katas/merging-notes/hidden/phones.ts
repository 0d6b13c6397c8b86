/** Phones that carry a copy each. States travel as they do in life, as text. */
import type { Story } from 'lockstep/kit';

/** What all four classes have in common. */
export interface Replica {
  state(): unknown;
  merge(state: never): void;
}
export type Shared<T extends Replica> = new (replica: string) => T;

/** Two texts that look the same, and that `localeCompare` calls equal. */
export const twins = ['zo\u00eb', 'zoe\u0308'] as const;

/** Different strings that become equal when they are lower-cased, trimmed, parsed as numbers or normalized. */
export const similarTexts = [...twins, 'Zo\u00eb', 'zo\u00eb ', '7', '07'];

/** What arrives when a state is sent. */
export const sent = (state: unknown): never => JSON.parse(JSON.stringify(state)) as never;

/** A replica that the story tells of by its name, and the same one, of which it tells nothing. */
interface Phone<T> {
  told: T;
  plain: T;
}

const switchOn = <T extends Replica>(s: Story, Class: Shared<T>, name: string): Phone<T> => {
  const plain = new Class(name);
  return { plain, told: s.watch(name, plain, `const ${name} = new ${Class.name}('${name}')`) };
};

/** A replica for each name, and `merge(to, from, …)`, by which the first takes in what the others know, one by one. */
export const phones = <T extends Replica, Name extends string>(
  s: Story,
  Class: Shared<T>,
  ...names: Name[]
) => {
  const all = new Map(names.map((name) => [name, switchOn(s, Class, name)]));
  const plain = (name: Name): T => (all.get(name) as Phone<T>).plain;
  const merge = (to: Name, ...from: Name[]) => {
    for (const name of from) {
      s.say(`${to}.merge(${name}.state())`);
      plain(to).merge(sent(plain(name).state()));
    }
  };
  /** Switches a phone off and on. From then on, the replica that this returns is the one of that name. */
  const restart = (name: Name): T => {
    const state = sent(plain(name).state());
    s.say(`${name} is switched off and on again, and merges what the last state was`);
    const again = new Class(name);
    again.merge(state);
    const phone = { plain: again, told: s.watch(name, again) };
    all.set(name, phone);
    return phone.told;
  };
  const told = Object.fromEntries([...all].map(([name, phone]) => [name, phone.told]));
  return { ...(told as Record<Name, T>), plain, merge, restart };
};

/** Asserts only where the two differ: to compare is a hundred times quicker than to assert. */
export const same = (received: unknown, expected: unknown): boolean =>
  JSON.stringify(received) === JSON.stringify(expected);

/** Which kind of error a call throws, if its message has the number in it that was refused. */
export const refusal = (call: () => void, refused: number): string => {
  try {
    call();
  } catch (error) {
    const message = String((error as Error).message);
    if (!message.includes(String(refused))) return `an error that does not say ${refused}: ${message}`;
    return error instanceof RangeError ? 'RangeError' : 'another error';
  }
  return 'no error';
};
