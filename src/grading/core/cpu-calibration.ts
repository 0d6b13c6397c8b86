/** Rounds of work, and the ms that they take on a desktop computer of 2024 that has nothing else to do. */
const rounds = 20_000_000;
const referenceMs = 25;
/** Whoever waits for code that never ends must not wait for ever, however slow the computer is. */
const maxSlowdown = 6;

/**
 * How many times slower than usual this computer is now, from 1 to 6: because it is old, saves power or is busy. It
 * keeps the thread busy for as long as it takes to tell, so it is asked only once something has run out of time.
 * `now` is the clock that it is measured by, in ms.
 */
export function measureSlowness(now: () => number = () => performance.now()): number {
  const start = now();
  work();
  return Math.min(maxSlowdown, Math.max(1, Math.round((now() - start) / referenceMs)));
}

/** Sums and a few cells of memory: no engine is known to be much better at it than the others. */
function work(): number {
  const cells = new Int32Array(256);
  let x = 1;
  for (let round = 0; round < rounds; round += 1) {
    x = (Math.imul(x, 1_103_515_245) + 12_345) | 0;
    cells[x & 255] = ((cells[(x >>> 8) & 255] as number) + x) | 0;
  }
  return cells[0] as number;
}
