import { runQuery } from './figure/run-query.ts';
import type { Input, Trace } from './figure/trace.ts';
import { Index, searchAll } from './solution/search-index.ts';

export type { Input };

/** Asks the code a query, on one machine or on three. */
export const play = (input: Input): Promise<Trace> => runQuery({ Index, searchAll }, input);
