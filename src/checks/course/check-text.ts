import { checkSaid, componentNames } from '../../loaders/lessons/component-names.ts';
import { designNamed } from '../../loaders/design-files.ts';
import { drawDiagram, noDiagram } from '../../loaders/diagrams/diagram.ts';
import { drawFormula } from '../../loaders/lessons/formula.ts';
import { nodesOf, wordsIn, type MdxNode } from '../../loaders/lessons/mdx-tree.ts';
import { heed } from '../../loaders/problems.ts';
import { checkChoice, checkQuestion } from '../../loaders/lessons/quiz.ts';
import { pageKata, providePageKata } from '../../components/kata/page-kata.ts';
import { CourseError } from '../../domain/course-error.ts';
import { termIn, type Term } from '../../domain/glossary.ts';
import { kataNamed, type Kata } from '../../domain/kata.ts';
import type { DesignFile } from '../../lab/model/design.ts';
import { checkBraces } from './check-braces.ts';
import { checkImport, importsIn } from './check-imports.ts';
import type { CourseText } from './texts.ts';

/** What the components of a text may name; what could not be read whole is missing, and nothing is said of it. */
export interface Named {
  terms?: readonly Term[] | undefined;
  katas?: readonly Kata[] | undefined;
  designs?: ReadonlyMap<string, DesignFile> | undefined;
}

/** All that the components and imports of a text would stop a build for, by the rules that the build has. */
export async function judgeText(text: CourseText, tree: MdxNode, named: Named): Promise<string[]> {
  const problems: string[] = [];
  const nodes = nodesOf(tree);
  const imports = nodes.filter(({ type }) => type === 'mdxjsEsm');
  const known = new Set<string>([
    ...componentNames,
    ...(text.kata ? ['Stage', 'Hint'] : []),
    ...imports.flatMap(
      ({ value = '' }) => value.replaceAll(/from\s*['"].*/g, '').match(/[\p{ID_Continue}$]+/gu) ?? [],
    ),
  ]);
  for (const node of nodes) {
    const place = `${text.file}:${String(node.line)}`;
    for (const one of node.type === 'mdxjsEsm' ? importsIn(node.value ?? '') : [])
      await heed(problems, () => checkImport(one, text.file, place));
    await heed(problems, async () => {
      checkBraces(node, known, place);
      const [name = ''] = node.name?.split('.') ?? [];
      if (!/^[A-Z]/.test(name)) return;
      if (!known.has(name)) throw unknownComponent(name, place);
      if (!isOpen(node)) await rules[name]?.(node, place, { ...named, text });
    });
  }
  return problems;
}

type Rule = (node: MdxNode, place: string, named: Named & { text: CourseText }) => unknown;

/** What each component wants. */
const rules: Readonly<Record<string, Rule>> = {
  Term: (node, place, { terms }) => terms && termIn(terms, said(node, 'id') ?? wordsIn(node), place),
  KataLink: (node, place, { katas }) => katas && kataNamed(katas, said(node, 'slug') ?? '', place),
  Lab: (node, place, { designs }) =>
    designs && designNamed(designs, said(node, 'design') ?? '', said(node, 'step'), place),
  Formula: (node, place) => drawFormula(said(node, 'tex'), has(node, 'block'), place),
  Figure: (node, place) => checkSaid('Figure', { caption: said(node, 'caption') }, place),
  Diagram: async (node, place, { text }) => {
    checkSaid('Diagram', { caption: said(node, 'caption'), alt: said(node, 'alt') }, place);
    const [fence, ...more] = node.children ?? [];
    if (fence?.type !== 'code' || more.length > 0) throw noDiagram(place);
    await drawDiagram({ language: fence.lang ?? '', text: `${fence.value ?? ''}\n` }, text.file, text.mdx);
  },
  Question: (node, place) => {
    const inside = nodesOf(node);
    const choices = inside.filter(({ name }) => name === 'Choice');
    const words = (node.children ?? []).filter(({ name }) => name !== 'Choice').map(wordsIn);
    const right = choices.filter((choice) => has(choice, 'right')).length;
    checkQuestion({ words: words.join(' ').trim(), choices: choices.length, right }, place);
  },
  Choice: (node, place) => checkChoice(said(node, 'answer'), wordsIn(node), place),
  Stage: (node, place, { text }) => checkStage('Stage', 'id', node, place, text),
  Hint: (node, place, { text }) => checkStage('Hint', 'stage', node, place, text),
};

/** Whether a name stands in braces: what it is, only the build finds out. */
const isOpen = ({ attributes = [] }: MdxNode): boolean =>
  attributes.some(
    ({ name = 'id', value }) =>
      ['id', 'slug', 'stage', 'design', 'step', 'tex'].includes(name) && typeof value !== 'string',
  );

/** An attribute as text; undefined if it is not there. */
function said(node: MdxNode, wanted: string): string | undefined {
  const found = node.attributes?.find(({ name }) => name === wanted);
  return found && (typeof found.value === 'string' ? found.value : '{…}');
}

const has = (node: MdxNode, wanted: string): boolean => said(node, wanted) !== undefined;

function checkStage(
  tag: string,
  attribute: string,
  node: MdxNode,
  place: string,
  { kata }: CourseText,
): void {
  const holder = {};
  if (kata) providePageKata(holder, kata);
  const stage = said(node, attribute) ?? '';
  pageKata(holder, `<${tag} ${attribute}="${stage}">`, stage, place);
}

const unknownComponent = (name: string, place: string): CourseError =>
  new CourseError(
    `\`${place}\`: there is no component \`<${name}>\``,
    `Import it, or take one of ${componentNames.map((known) => `\`${known}\``).join(', ')}.`,
  );
