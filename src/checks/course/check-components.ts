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
import type { MdxNode } from '../../loaders/lessons/mdx-tree.ts';
import { checkImport, parseImports } from './check-imports.ts';
import type { CourseText } from './texts.ts';

/** What the components of a text may name; what could not be read whole is missing, and nothing is said of it. */
export interface CourseReferences {
  terms?: readonly Term[] | undefined;
  katas?: readonly Kata[] | undefined;
  designs?: ReadonlyMap<string, DesignFile> | undefined;
}

/** All that the components and imports of a text would stop a build for, by the rules that the build has. */
export async function checkComponents(
  text: CourseText,
  tree: MdxNode,
  references: CourseReferences,
): Promise<string[]> {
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
    const location = `${text.file}:${String(node.line)}`;
    for (const statement of node.type === 'mdxjsEsm' ? parseImports(node.value ?? '') : [])
      await heed(problems, () => checkImport(statement, text.file, location));
    await heed(problems, async () => {
      checkBraces(node, known, location);
      const [name = ''] = node.name?.split('.') ?? [];
      if (!/^[A-Z]/.test(name)) return;
      if (!known.has(name)) throw unknownComponent(name, location);
      if (!hasDynamicReference(node)) await rules[name]?.(node, location, { ...references, text });
    });
  }
  return problems;
}

type ComponentRule = (
  node: MdxNode,
  location: string,
  references: CourseReferences & { text: CourseText },
) => unknown;

/** What each component wants. */
const rules: Readonly<Record<string, ComponentRule>> = {
  Term: (node, location, { terms }) =>
    terms && termIn(terms, attributeText(node, 'id') ?? wordsIn(node), location),
  KataLink: (node, location, { katas }) =>
    katas && kataNamed(katas, attributeText(node, 'slug') ?? '', location),
  Lab: (node, location, { designs }) =>
    designs &&
    designNamed(designs, attributeText(node, 'design') ?? '', attributeText(node, 'step'), location),
  Formula: (node, location) => drawFormula(attributeText(node, 'tex'), hasAttribute(node, 'block'), location),
  Figure: (node, location) => checkSaid('Figure', { caption: attributeText(node, 'caption') }, location),
  Diagram: async (node, location, { text }) => {
    checkSaid(
      'Diagram',
      { caption: attributeText(node, 'caption'), alt: attributeText(node, 'alt') },
      location,
    );
    const [fence, ...more] = node.children ?? [];
    if (fence?.type !== 'code' || more.length > 0) throw noDiagram(location);
    await drawDiagram({ language: fence.lang ?? '', text: `${fence.value ?? ''}\n` }, text.file, text.mdx);
  },
  Question: (node, location) => {
    const inside = nodesOf(node);
    const choices = inside.filter(({ name }) => name === 'Choice');
    const words = (node.children ?? []).filter(({ name }) => name !== 'Choice').map(wordsIn);
    const right = choices.filter((choice) => hasAttribute(choice, 'right')).length;
    checkQuestion({ words: words.join(' ').trim(), choices: choices.length, right }, location);
  },
  Choice: (node, location) => checkChoice(attributeText(node, 'answer'), wordsIn(node), location),
  Stage: (node, location, { text }) => checkStage('Stage', 'id', node, location, text),
  Hint: (node, location, { text }) => checkStage('Hint', 'stage', node, location, text),
};

/** Whether a name stands in braces: what it is, only the build finds out. */
const hasDynamicReference = ({ attributes = [] }: MdxNode): boolean =>
  attributes.some(
    ({ name = 'id', value }) =>
      ['id', 'slug', 'stage', 'design', 'step', 'tex'].includes(name) && typeof value !== 'string',
  );

/** An attribute as text; undefined if it is not there. */
function attributeText(node: MdxNode, attributeName: string): string | undefined {
  const found = node.attributes?.find(({ name }) => name === attributeName);
  return found && (typeof found.value === 'string' ? found.value : '{…}');
}

const hasAttribute = (node: MdxNode, attributeName: string): boolean =>
  attributeText(node, attributeName) !== undefined;

function checkStage(
  tag: string,
  attribute: string,
  node: MdxNode,
  location: string,
  { kata }: CourseText,
): void {
  const locals = {};
  if (kata) providePageKata(locals, kata);
  const stage = attributeText(node, attribute) ?? '';
  pageKata(locals, `<${tag} ${attribute}="${stage}">`, stage, location);
}

const unknownComponent = (name: string, location: string): CourseError =>
  new CourseError(
    `\`${location}\`: there is no component \`<${name}>\``,
    `Import it, or take one of ${componentNames.map((known) => `\`${known}\``).join(', ')}.`,
  );

/** What an expression may begin with, though the text declares it nowhere: keywords, and what Astro gives to MDX. */
const predefined = new Set(
  'async await class false function import new null this true typeof void file frontmatter props url getHeadings Fragment'.split(
    ' ',
  ),
);

/** The name at the start of an expression, unless it is the parameter of an arrow function. */
const leadingName = /^\s*([\p{ID_Start}_$][\p{ID_Continue}$]*)(?![\p{ID_Continue}$]|\s*=>)/u;

/**
 * Throws a `CourseError` at braces that begin with a name which is not `declared`. Mostly they were meant as text, as
 * in `GET /users/{id}`; MDX runs them, and the build stops.
 */
function checkBraces(node: MdxNode, declared: ReadonlySet<string>, location: string): void {
  for (const code of expressionsOf(node)) {
    const [, name] = leadingName.exec(code) ?? [];
    if (name === undefined || declared.has(name) || predefined.has(name) || name in globalThis) continue;
    throw new CourseError(
      `\`${location}\`: \`{${code}}\` is run as code, and there is no \`${name}\``,
      'If it is text, write `\\{`, or in an attribute quotation marks; otherwise import it.',
    );
  }
}

function expressionsOf({ type, value = '', attributes = [] }: MdxNode): string[] {
  if (type.endsWith('Expression')) return [value];
  return attributes.flatMap(
    (attribute) => (attribute.value as { value?: string } | null | undefined)?.value ?? [],
  );
}
