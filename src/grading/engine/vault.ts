/**
 * Holds the state that Vitest normally keeps on `globalThis`: the matchers, the current `expect` and the
 * worker state. `vitest-patches.ts` redirects Vitest here, so that learner code, which shares the global
 * object, cannot reach it.
 */
export const __vault: Record<PropertyKey, unknown> = {};
