/** Story patterns for deadlines, TTLs and rate limits. */
import type { SkipOptions, World } from '../workload.ts';

type Clock = Pick<World<object>, 'now' | 'sleep' | 'skip' | 'graceMs'>;
type Send = (index: number) => Promise<unknown>;

/**
 * In `setup` or `audit`: advances to exactly `time`, unless it has passed. `settleMs` is the workload's. If the time is
 * too near for a skip, scheduled jobs do not run.
 */
export async function skipTo(
  world: Clock,
  time: number,
  settleMs: number,
  options?: SkipOptions,
): Promise<void> {
  const remainingMs = time - world.now();
  const settlingMs = 2 * (settleMs + world.graceMs);
  if (remainingMs >= settlingMs) await world.skip(remainingMs - settlingMs, options);
  else await world.sleep(remainingMs);
}

interface Deadline {
  at: number;
  /** The workload's `settleMs`. */
  settleMs: number;
  /** How long before the deadline `before` runs. Default: 1,000. */
  earlyMs?: number;
  /** How long after the deadline the brief allows the work to be done. Default: 0. */
  lateMs?: number;
  /** Checks that nothing has happened early. Its reads can repair a fault, so also play the story without it. */
  before?: () => Promise<unknown>;
  after: () => Promise<unknown>;
}

/** In `setup` or `audit`: checks both sides of a deadline. Scheduled jobs always run between the deadline and `after`. */
export async function crossDeadline(world: Clock, deadline: Deadline): Promise<void> {
  const { at, settleMs, earlyMs = 1_000, lateMs = 0, before, after } = deadline;
  await skipTo(world, at - earlyMs, settleMs);
  await before?.();
  const untilOverdueMs = at + lateMs - world.now();
  await world.skip(Math.max(0, untilOverdueMs));
  await after();
}

/** Sends after each of the gaps, without waiting for the answers in between. */
async function sendAfterGaps(world: Clock, gapsMs: readonly number[], send: Send): Promise<void> {
  const sent: Promise<unknown>[] = [];
  for (const [index, gapMs] of gapsMs.entries()) {
    if (gapMs > 0) await world.sleep(gapMs);
    sent.push(send(index));
  }
  await Promise.all(sent);
}

interface Pace {
  everyMs: number;
  forMs: number;
}

/** Sends at a fixed interval, beginning now. A TTL that each request renews never runs out meanwhile. */
export function trickle(world: Clock, { everyMs, forMs }: Pace, send: Send): Promise<void> {
  const length = Math.ceil(forMs / everyMs);
  const gapsMs = Array.from({ length }, (_, index) => (index === 0 ? 0 : everyMs));
  return sendAfterGaps(world, gapsMs, send);
}

interface RateLimit {
  limit: number;
  windowMs: number;
  windows: number;
}

/** The relative lengths of the gaps in uneven traffic. */
const rhythm = [9, 0, 1, 5, 0, 0, 3];

/** Sends `limit` requests per window, in bursts and pauses. No period of `windowMs` has more, even with 5 % of jitter. */
export function unevenTraffic(
  world: Clock,
  { limit, windowMs, windows }: RateLimit,
  send: Send,
): Promise<void> {
  const weights = Array.from({ length: limit }, (_, index) => rhythm[index % rhythm.length] as number);
  const totalWeight = weights.reduce((total, weight) => total + weight, 0);
  const periodMs = 1.06 * windowMs;
  const gapsOfWindow = weights.map((weight) => Math.ceil((periodMs * weight) / totalWeight));
  const gapsMs = Array.from({ length: windows }, () => gapsOfWindow).flat();
  return sendAfterGaps(world, gapsMs, send);
}
