import { localSource } from 'lockstep/figures/live/source.ts';
import { Figure, type Start } from './figure.tsx';
import { play } from './scene.ts';

const source = localSource(play);

/** The figure with the kata's solution behind it. */
export const RateFigure = (start: Start) => <Figure source={source} {...start} />;
