/**
 * The number of hits under the optimal policy, which evicts the key whose next request is furthest in the future
 * (L. A. Belady, 1966).
 */
export function optimalHits(requests: readonly string[], capacity: number): number {
  const cached = new Set<string>();
  let hits = 0;
  requests.forEach((key, now) => {
    if (cached.has(key)) {
      hits += 1;
      return;
    }
    if (cached.size === capacity) cached.delete(furthestNextUse(cached, requests, now));
    cached.add(key);
  });
  return hits;
}

function furthestNextUse(cached: ReadonlySet<string>, requests: readonly string[], now: number): string {
  const nextUse = (key: string) => {
    const next = requests.indexOf(key, now + 1);
    return next === -1 ? Infinity : next;
  };
  return [...cached].reduce((worst, key) => (nextUse(key) > nextUse(worst) ? key : worst));
}
