import { asyncLocalSource } from 'lockstep/figures/live/source.ts';
import type { Trace } from './figure/trace.ts';
import { Figure, type Start } from './figure.tsx';
import { play } from './scene.ts';

const source = asyncLocalSource(play);

/** The figure with the kata's solution behind it. `first` is what `play` answers to the input that it starts with. */
export const FeedFigure = (start: Start & { first: Trace }) => <Figure source={source} {...start} />;
