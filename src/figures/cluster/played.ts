// Deprecated path, kept for existing courses. Import `scene-result.ts` instead.
import { type ClusterResult, parseClusterResult, type Violation } from './scene-result.ts';

export * from './scene-result.ts';

/** @deprecated Use `ClusterResult` from `scene-result.ts`. */
export type ClusterPlayed = ClusterResult;

/** @deprecated Use `parseClusterResult` from `scene-result.ts`. */
export const readPlayed = parseClusterResult;

/** @deprecated Use `Violation` from `scene-result.ts`. */
export type Alarm = Violation;
