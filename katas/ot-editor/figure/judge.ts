/**
 * Invariants of every correct solution, however it breaks ties. They are checked on the texts alone, without
 * calling its functions.
 */
import type { Code } from './code.ts';
import type { Input } from './input.ts';
import { markedCopy, type Marked } from './marked.ts';
import { quote } from './plain.ts';
import type { Flaw, Moment, Trace } from './trace.ts';
import { World } from './world.ts';

/** One replica of the text during a run. `removed` holds the characters that it once contained and no longer does. */
interface Copy {
  readonly owner: string;
  readonly who: number | undefined;
  there: ReadonlySet<string>;
  readonly gone: Set<string>;
}

const textOf = ({ server, desks }: Moment, who: number | undefined): string =>
  (who === undefined ? server : desks[who])?.text ?? '';

type Finding = Pick<Flaw, 'label' | 'words'>;

/**
 * Runs a script twice, the second time with tagged characters. A violation in the tagged run applies to the
 * real one too.
 */
export const judged = (input: Input, code: Code): Trace => {
  const [real, marked] = [new World(input, code).run(), markedCopy(input)];
  const flaw = findFlaw(real, new World(marked.input, code).run(), marked);
  return flaw ? { ...real, flaw } : real;
};

/** Checks the invariants on the tagged run, and that the real run produced the same texts. */
const findFlaw = (real: Trace, marked: Trace, { input, read }: Marked): Flaw | undefined => {
  const [written, erased] = [new Set(input.text), new Set<string>()];
  const copies = [undefined, ...input.people.keys()].map((who): Copy => {
    const owner = who === undefined ? 'the server' : (input.people[who] ?? '');
    return { owner, who, there: new Set(input.text), gone: new Set() };
  });
  for (const [place, moment] of marked.moments.entries()) {
    for (const char of moment.edit?.wrote ?? '') written.add(char);
    for (const char of moment.edit?.erased ?? '') erased.add(char);
    for (const copy of copies) {
      const text = textOf(moment, copy.who);
      const shown = real.moments[place] && textOf(real.moments[place], copy.who);
      const finding = look(copy, text, { written, erased, read }) ?? compare(copy, shown, read(text));
      if (finding) return { place, ...(copy.who !== undefined && { who: copy.who }), ...finding };
    }
  }
  return undefined;
};

interface Known {
  readonly written: ReadonlySet<string>;
  readonly erased: ReadonlySet<string>;
  readonly read: Marked['read'];
}

/** Checks a replica's text against its previous text, and records the new one. */
const look = (copy: Copy, text: string, { written, erased, read }: Known): Finding | undefined => {
  const characters = [...text];
  const there = new Set(characters);
  const tell = (found: readonly string[]): string => quote(read(found.join('')));
  const twice = characters.filter((char, i) => characters.indexOf(char) !== i);
  const lost = [...copy.there].filter((char) => !there.has(char) && !erased.has(char));
  const back = characters.filter((char) => copy.gone.has(char));
  const whose = `${copy.owner}’s text`;
  for (const char of copy.there) if (!there.has(char)) copy.gone.add(char);
  copy.there = there;
  if (characters.some((char) => !written.has(char)))
    return { label: 'broken characters', words: `In ${whose} are characters that nobody wrote.` };
  if (lost.length > 0)
    return { label: 'words lost', words: `${tell(lost)} is gone from ${whose}, and nobody deleted it.` };
  if (twice.length > 0) return { label: 'words doubled', words: `${tell(twice)} is in ${whose} twice.` };
  if (back.length > 0)
    return { label: 'words are back', words: `${tell(back)} is back in ${whose}, and was deleted.` };
  return undefined;
};

const compare = ({ owner }: Copy, shown: string | undefined, expected: string): Finding | undefined =>
  shown === undefined || shown === expected
    ? undefined
    : {
        label: 'depends on letters',
        words: `With other letters in the same places, ${owner}’s text would be another: the code looks at what is written.`,
      };
