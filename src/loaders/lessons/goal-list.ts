import { readSqlBlocks } from '../sql/blocks.ts';
import type { GoalIdentity } from './fence-options.ts';
import { parseMdx, type MdxNode } from './mdx-tree.ts';
import { mayContainGoal, readTypeScriptGoals } from './typescript-goal.ts';

/** A file's goals in SQL and TypeScript, from top to bottom. */
export function listGoals(tree: MdxNode, file: string): (GoalIdentity & { line: number })[] {
  const inSql = readSqlBlocks(tree, file).shown.flatMap(({ goal, line }) => (goal ? { ...goal, line } : []));
  return [...inSql, ...readTypeScriptGoals(tree, file)].sort((one, other) => one.line - other.line);
}

/** The IDs of a lesson's goals as the value of `data-goals`. Undefined if it has none. */
export function goalsAttribute(mdx: string | undefined, file: string): string | undefined {
  if (mdx === undefined || !mayContainGoal(mdx)) return undefined;
  const ids = listGoals(parseMdx(mdx, file), file).map(({ id }) => id);
  return ids.length > 0 ? ids.join(' ') : undefined;
}
