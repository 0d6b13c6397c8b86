/** What `Date.now()` gives at the start of a run: 15 January 2026, noon UTC. */
export const epoch = 1_768_478_400_000;
