import { HashRing } from './solution/hash-ring.ts';

/** Maps keys to the shards or cache nodes of a lab component. */
export const ring = () => new HashRing();
