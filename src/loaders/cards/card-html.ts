import { joinUnits } from '../lessons/joined-units.ts';
import { drawFormula } from '../lessons/formula.ts';

/** What cards need of a node of the tree that a lesson is parsed to, Markdown and components alike. */
export interface LessonNode {
  type: string;
  tagName?: string;
  name?: string | null;
  value?: string;
  properties?: Record<string, unknown>;
  attributes?: readonly { name?: string; value?: unknown }[];
  children?: readonly LessonNode[];
}

const kept = new Set(['p', 'em', 'strong', 'code', 'pre', 'ul', 'ol', 'li', 'sub', 'sup', 'br', 'a']);

/** The value of an attribute of a component; `undefined` unless it is written as a string. */
export function attributeOf(node: LessonNode, wanted: string): string | undefined {
  const value = node.attributes?.find(({ name }) => name === wanted)?.value;
  return typeof value === 'string' ? value : undefined;
}

/**
 * Part of a lesson as HTML that needs no style sheet and no script: text, code, lists, links and formulas. Of any
 * other component its words are left. Links lead on from anywhere in the site; `page` is the lesson's address.
 */
export function cardHtml(nodes: readonly LessonNode[], page: string): string {
  return nodes.map((node) => nodeHtml(node, page)).join('');
}

function nodeHtml(node: LessonNode, page: string): string {
  if (node.type === 'text') return escapeHtml(joinUnits(node.value ?? ''));
  if (node.name === 'Formula') return formulaHtml(node, page);
  const inner = cardHtml(node.children ?? [], page);
  const tag = node.tagName ?? '';
  if (!kept.has(tag)) return inner;
  if (tag === 'br') return '<br>';
  if (tag !== 'a') return `<${tag}>${inner}</${tag}>`;
  const href = String(node.properties?.['href'] ?? '');
  return `<a href="${escapeHtml(href.startsWith('#') ? page + href : href)}">${inner}</a>`;
}

/** MathML alone: browsers and Anki draw it without KaTeX's fonts. */
function formulaHtml(node: LessonNode, page: string): string {
  const drawn = drawFormula(attributeOf(node, 'tex'), false, page);
  return /<math[\s\S]*<\/math>/.exec(drawn)?.[0] ?? '';
}

/** What nodes say, in one line. */
export function wordsOf(nodes: readonly LessonNode[]): string {
  const words = ({ value, children, ...node }: LessonNode): string =>
    node.name === 'Formula'
      ? (attributeOf(node, 'tex') ?? '')
      : (value ?? (children ?? []).map(words).join(''));
  return nodes.map(words).join(' ').replace(/\s+/g, ' ').trim();
}

/** Text as HTML that shows it. */
export const escapeHtml = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;');
