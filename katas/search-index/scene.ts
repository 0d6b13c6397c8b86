import { runQuery } from './figure/run-query.ts';
import type { Input, Trace } from './figure/trace.ts';
import { Index, searchAll } from './solution/search-index.ts';

export type { Input };

/** Runs a query on one index or on three shards. */
export const play = (input: Input): Promise<Trace> => runQuery({ Index, searchAll }, input);
