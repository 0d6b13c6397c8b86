import { mdxToMdast } from 'satteri';
import { CourseError } from '../../domain/course-error.ts';

/** A piece of an MDX text: what our tools need of its syntax tree. */
export interface MdxNode {
  type: string;
  /** The line on which it begins, from 1. */
  line: number;
  /** Of a component: `Runnable`. */
  name?: string | null;
  attributes?: readonly { type: string; name?: string; value?: unknown }[];
  /** Of a fence: its language. */
  lang?: string | null;
  /** Of text, code and imports. */
  value?: string;
  /** Of links and pictures. */
  url?: string;
  children?: readonly MdxNode[];
}

type Parsed = Omit<MdxNode, 'line' | 'children'> & {
  position?: { start: { line: number } };
  children?: readonly Parsed[];
};

/** Parses an MDX text; throws a `CourseError` with the line at which its syntax breaks. */
export function parseMdx(mdx: string, file: string): MdxNode {
  try {
    return withLines(mdxToMdast(mdx) as Parsed, 1);
  } catch (error) {
    const [, line, reason] = /^(\d+):\d+: ([^]*?)(?: \(mdx[\w:-]*\))?$/.exec((error as Error).message) ?? [];
    if (line === undefined) throw error;
    throw new CourseError(`\`${file}:${line}\`: ${String(reason)}`, mdxRules);
  }
}

const mdxRules =
  'In MDX, `<` begins a tag and `{` an expression: write them as `\\<` and `\\{`, or in `code`.';

function withLines({ position, children, ...node }: Parsed, above: number): MdxNode {
  const line = position?.start.line ?? above;
  return { ...node, line, ...(children && { children: children.map((child) => withLines(child, line)) }) };
}

/** All nodes below one, in the order of the text. */
export const nodesOf = (node: MdxNode): MdxNode[] =>
  (node.children ?? []).flatMap((child) => [child, ...nodesOf(child)]);

/** Every component of this name, in the order of the text. */
export const elementsOf = (tree: MdxNode, name: string): MdxNode[] =>
  nodesOf(tree).filter((node) => node.name === name);

/** What a node says, without marks. */
export const wordsIn = ({ value, children = [] }: MdxNode): string => value ?? children.map(wordsIn).join('');
