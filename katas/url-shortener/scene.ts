import { runMoves } from './figure/move-runner.ts';
import type { Input, Trace } from './figure/trace.ts';
import { createApp } from './solution/app.ts';

export type { Input };

/** Runs the reader's moves against two instances of the app that share a store. */
export const play = (input: Input): Promise<Trace> => runMoves(createApp, input);
