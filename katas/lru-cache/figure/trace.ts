import type { KeyCache } from './policies.ts';

/** What one request did: `before` and `after` are the keys held, the most recent first. */
export interface Step {
  key: string;
  /** Whether `key` was there: for a `get`, that is what the cache said. */
  hit: boolean;
  /** The request did not ask for the value but set a new one. */
  isSet: boolean;
  /** The cache answered with another value than the last one that was set. */
  isStale: boolean;
  before: string[];
  after: string[];
  evicted: string[];
}

/** A cache's whole history; `broken` says what it threw at the request after the last step, if it did. */
export interface Trace {
  steps: Step[];
  broken?: string;
}

/** The key that a request is about: `A` asks for A, and `A=` sets it. */
export const keyOf = (request: string): string => request.replace(/(?<=.)=$/, '');

/** Makes a cache and takes `requests` to it in turn. What is asked for and not there is set. */
export function recordTrace(makeCache: () => KeyCache, requests: readonly string[]): Trace {
  const steps: Step[] = [];
  const values = new Map<string, string>();
  try {
    const cache = makeCache();
    for (const request of requests) steps.push(runRequest(cache, request, values, `value ${steps.length}`));
    return { steps };
  } catch (error) {
    return { steps, broken: error instanceof Error ? error.message : String(error) };
  }
}

/** The share of requests that were answered from the cache, 0 to 1; 0 of none. */
export function hitRatio(steps: readonly Step[]): number {
  return steps.length === 0 ? 0 : countHits(steps) / steps.length;
}

export const countHits = (steps: readonly Step[]): number => steps.filter(({ hit }) => hit).length;

/** One request, with a value of its own in case there is something to set; `values` are those set last. */
function runRequest(cache: KeyCache, request: string, values: Map<string, string>, value: string): Step {
  const key = keyOf(request);
  const isSet = key !== request;
  const before = listKeys(cache);
  const found = isSet ? undefined : cache.get(key);
  const isStale = found !== undefined && found !== values.get(key);
  if (found === undefined) {
    values.set(key, value);
    cache.set(key, value);
  }
  const after = listKeys(cache);
  const hit = isSet ? before.includes(key) : found !== undefined;
  return {
    key,
    hit,
    isSet,
    isStale,
    before,
    after,
    evicted: before.filter((other) => !after.includes(other)),
  };
}

/** A learner's first `keys()` may give anything; what is drawn is text, and each key once. */
const listKeys = (cache: KeyCache): string[] => [...new Set([...cache.keys()].map(String))];
