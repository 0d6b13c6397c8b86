/** A clock of elapsed ms that never goes back. If `now` is set back, it continues from the new reading. */
export function monotonicClock(now: () => number): () => number {
  let [last, passed] = [now(), 0];
  return () => {
    const time = now();
    passed += Math.max(0, time - last);
    last = time;
    return passed;
  };
}
