// Deprecated path, kept for existing courses. Import `format-list.ts` instead.
import { formatList } from './format-list.ts';

export * from './format-list.ts';

/** @deprecated Use `formatList` from `format-list.ts`. */
export const listed = formatList;
