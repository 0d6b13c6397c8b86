// Deprecated path, kept for existing courses. Import `trace-text.tsx` instead.
import { TraceText } from './trace-text.tsx';

export * from './trace-text.tsx';

/** @deprecated Use `TraceText` from `trace-text.tsx`. */
export const ToldTrace = TraceText;
