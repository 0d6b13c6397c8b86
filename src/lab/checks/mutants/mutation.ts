import type ts from 'typescript';
import type { TextEdit } from '../../../shared/loaders/files/syntax.ts';

/** One small mistake, as an operator describes it. */
export interface Mutation {
  /** What changes, such as `swallow db.pending.delete`. */
  what: string;
  node: ts.Node;
  edits: TextEdit[];
  /** The `limit` that it gives a query. */
  limit?: number;
}

/** Keeps the line breaks of what is replaced, so that a story's line numbers are those of the original. */
export function applyEdits(source: string, edits: readonly TextEdit[]): string {
  let result = source;
  for (const { start, end, text } of edits.toSorted((a, b) => b.start - a.start)) {
    const lostLines = result.slice(start, end).split('\n').length - text.split('\n').length;
    result = result.slice(0, start) + text + '\n'.repeat(lostLines) + result.slice(end);
  }
  return result;
}
