import { asyncLocalSource } from 'lockstep/figures/live/source.ts';
import type { Trace } from './figure/trace.ts';
import { Figure, type Start } from './figure.tsx';
import { play } from './scene.ts';

const source = asyncLocalSource(play);

/** The figure with the kata's solution behind it. `first` is the result of `play` for the initial query. */
export const SearchFigure = (start: Start & { first: Trace }) => <Figure source={source} {...start} />;
