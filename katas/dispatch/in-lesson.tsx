import { asyncLocalSource } from 'lockstep/figures/live/source.ts';
import { Figure } from './figure.tsx';
import { start, type Trace } from './figure/model.ts';
import { play } from './scene.ts';

const source = asyncLocalSource(play);

/** The initial trace, which a lesson computes at build time. */
export const firstTrace = (): Promise<Trace> => play(start);

/** The figure with the kata's solution behind it. */
export const NearestDriverFigure = ({ first }: { first: Trace }) => <Figure source={source} first={first} />;
