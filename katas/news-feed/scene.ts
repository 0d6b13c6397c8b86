import { recordTrace } from './figure/run.ts';
import type { Input, Trace } from './figure/trace.ts';
import { createFeed } from './solution/news-feed.ts';

export type { Input };

/** Runs two authors and one reader against the feed, and counts the store's reads and writes. */
export const play = (input: Input): Promise<Trace> => recordTrace({ createFeed }, input);
