/** The mutants of a reference's handlers. This module loads the TypeScript compiler, so import it on demand. */
import { handlerTypes } from '../../../lab/challenge/handler-types.ts';
import type { Challenge, NamedDesign } from '../../../lab/challenge/schema.ts';
import { dropAwaits, moveReads, swallowErrors } from './call-operators.ts';
import { dropGuards, returnForContinue } from './flow-operators.ts';
import { functionAround, parseHandlers, type HandlerFiles } from './handler-source.ts';
import { applyEdits } from './mutation.ts';
import { dropConditions, halveLimits, limitQueries } from './option-operators.ts';

/** Handlers with one small mistake. */
export interface Mutant {
  /** Unique among the mutants of a reference. It has no line number, so that it survives edits elsewhere. */
  name: string;
  handlers: string;
  /** The first line that differs. */
  line: number;
  /** The lines that differ, each before and after, in the form of a diff. */
  diff: string;
}

const operators = [
  dropAwaits,
  swallowErrors,
  moveReads,
  dropConditions,
  dropGuards,
  returnForContinue,
  halveLimits,
  limitQueries,
];

export const mutantsOf = (challenge: Challenge, { parts, handlers = '' }: NamedDesign): Mutant[] =>
  mutate({ handlers, api: challenge.handlers?.api ?? '', design: handlerTypes(challenge, parts) });

/** In the order of the source. */
export function mutate(files: HandlerFiles): Mutant[] {
  const source = parseHandlers(files);
  const mutations = operators
    .flatMap((operator) => operator(source))
    .sort((a, b) => a.node.getStart() - b.node.getStart());
  const counts = new Map<string, number>();
  return mutations.map(({ what, node, edits }) => {
    const place = functionAround(node);
    const plain = place === undefined ? what : `${what} in ${place}`;
    const count = (counts.get(plain) ?? 0) + 1;
    counts.set(plain, count);
    const handlers = applyEdits(files.handlers, edits);
    return {
      name: count === 1 ? plain : `${plain} (${count})`,
      handlers,
      ...compare(files.handlers, handlers),
    };
  });
}

function compare(original: string, mutated: string): Pick<Mutant, 'line' | 'diff'> {
  const before = original.split('\n');
  const after = mutated.split('\n');
  const changed = [...before.keys()].filter((index) => before[index] !== after[index]);
  const diff = changed.flatMap((index) => [`- ${before[index]?.trim()}`, `+ ${after[index]?.trim()}`]);
  return { line: (changed[0] ?? 0) + 1, diff: diff.join('\n') };
}
