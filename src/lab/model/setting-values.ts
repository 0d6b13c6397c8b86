/* The values of settings that both the schemas and the engine need. The engine does not bundle the schemas. */

/** Load-balancing policies. `engine/core/routing.ts` relies on their order. */
export const balancerPolicies = ['round-robin', 'random', 'two-choices', 'least-busy'] as const;

/** Availability zones. A component with `zones: 2` uses the first two. */
export const zoneNames = ['a', 'b', 'c'] as const;
