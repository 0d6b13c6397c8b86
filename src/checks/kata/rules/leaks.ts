import type { Failure } from '../../../domain/report.ts';
import type { Trial } from '../trials.ts';
import { failuresIn, testsIn, titleOf } from './check-reports.ts';
import ts from 'typescript';

/** A line of code as it is looked for: without white space and comments, with one kind of quote. */
export interface CodeLine {
  /** `path:line` */
  at: string;
  code: string;
}

/** A line shorter than this, not counting what stands in quotes, could be anybody's. */
const minLength = 25;

/** A call and nothing else, as in `cache.set("a", 1)`: that is how a story tells what was done. */
const bareCall = /^[\w.#]+\([^()]*\)$/;

/**
 * The lines of a file that would give it away. What stands in quotes does not count towards a line's length:
 * titles and reasons are there to be read. Bare calls are no secret: stories are made of them.
 */
export function codeLines(path: string, text: string): CodeLine[] {
  const source = ts.createSourceFile(path, text, ts.ScriptTarget.Latest, true);
  const lines = new Map<number, { code: string; length: number }>();
  const visit = (node: ts.Node): void => {
    if (ts.isJSDoc(node)) return;
    const parts = node.getChildren(source);
    if (parts.length > 0) return parts.forEach(visit);
    const token = node.getText(source);
    const number = source.getLineAndCharacterOfPosition(node.getStart(source)).line + 1;
    const line = lines.get(number) ?? { code: '', length: 0 };
    lines.set(number, { code: line.code + token, length: line.length + (isQuoted(node) ? 0 : token.length) });
  };
  visit(source);
  return [...lines]
    .filter(([, { length }]) => length >= minLength)
    .map(([number, { code }]) => ({ at: `${path}:${String(number)}`, code: trim(normalise(code)) }))
    .filter(({ code }) => !bareCall.test(code));
}

const isQuoted = (node: ts.Node): boolean =>
  ts.isStringLiteralLike(node) ||
  ts.isTemplateHead(node) ||
  ts.isTemplateMiddleOrTemplateTail(node) ||
  ts.isJsxText(node);

/** Bundling takes white space away and changes quotes, so neither counts. */
const normalise = (text: string): string => text.replace(/\s+/g, '').replace(/['`]/g, '"');

/** Bundling joins statements, too. */
const trim = (code: string): string => code.replace(/^[)\]},;]+|[;,{([]+$/g, '');

/** Something that a learner gets to read, and where. */
export interface VisibleText {
  where: string;
  text: string;
}

/**
 * Lines of secret code that turn up in what is said. A line that stands in `open` text (the brief, the
 * starter, the samples) is no secret.
 */
export function findLeaks(
  secret: readonly CodeLine[],
  publicTexts: readonly string[],
  output: readonly VisibleText[],
): string[] {
  const known = normalise(publicTexts.join('\n'));
  const normalised = output.map(({ where, text }) => ({ where, text: normalise(text) }));
  const all = [...new Set(normalised.map(({ text }) => text))].join('\n');
  const codes = new Map(secret.map((line) => [line.code, line]));
  return [...codes.values()].flatMap(({ at, code }) => {
    if (!all.includes(code) || known.includes(code)) return [];
    const where = normalised.find(({ text }) => text.includes(code))?.where ?? '';
    return [`${where} shows \`${at}\`: say it in words instead`];
  });
}

/** All that a learner would read in these runs: titles, every part of every failure, and what was printed. */
export function visibleOutput(trials: readonly Trial[]): VisibleText[] {
  const all = trials.flatMap(({ run: { subject }, report }) => [
    ...testsIn(report).map((test) => ({ where: `a title in stage \`${test.stage}\``, text: titleOf(test) })),
    ...failuresIn(report).flatMap(({ place, failure }) =>
      textsOf(failure).map((text) => ({ where: `the failure of ${place} (\`${subject}\`)`, text })),
    ),
    ...report.stages
      .flatMap((stage) => [...stage.console, ...stage.tests.flatMap((test) => test.console)])
      .map(({ text }) => ({ where: `the console (\`${subject}\`)`, text })),
  ]);
  return [...new Map(all.map((item) => [item.text, item])).values()];
}

const textsOf = ({ message, story = [], expected, received, why }: Failure): string[] =>
  [message, ...story, expected, received, why].filter((text) => text !== undefined);
