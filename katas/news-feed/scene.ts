import { recordTrace } from './figure/run.ts';
import type { Input, Trace } from './figure/trace.ts';
import { createFeed } from './solution/news-feed.ts';

export type { Input };

/** Lets two authors post and one user read, and counts what the store does. */
export const play = (input: Input): Promise<Trace> => recordTrace({ createFeed }, input);
