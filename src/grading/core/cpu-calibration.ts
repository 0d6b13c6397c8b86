/** The calibration workload, and its duration on an idle 2024 desktop computer. */
const rounds = 20_000_000;
const referenceMs = 25;
/** The cap ensures that an infinite loop times out reasonably soon on any machine. */
const maxSlowdown = 6;

/**
 * How many times slower than the reference this machine is right now (old, saving power or under load), from
 * 1 to 6. It blocks the thread while it measures, so call it only after a limit has been exceeded. `now`
 * returns ms.
 */
export function measureSlowdown(now: () => number = () => performance.now()): number {
  const start = now();
  work();
  return Math.min(maxSlowdown, Math.max(1, Math.round((now() - start) / referenceMs)));
}

/** The factor for the limit on one call into Python, which already allows for a machine that is four times slower. */
export const callSlowdown = (slowdown: number): number => Math.max(1, slowdown / 4);

/**
 * Integer arithmetic on a small array, which no JavaScript engine is known to run much faster than the
 * others.
 */
function work(): number {
  const cells = new Int32Array(256);
  let x = 1;
  for (let round = 0; round < rounds; round += 1) {
    x = (Math.imul(x, 1_103_515_245) + 12_345) | 0;
    cells[x & 255] = ((cells[(x >>> 8) & 255] as number) + x) | 0;
  }
  return cells[0] as number;
}
