import { createLimiter } from './solution/rate-limiter.ts';

/**
 * The lab's times are fractional ms and its rates have up to two decimals. In µs and hundredths, both are
 * integers.
 */
const microsPerMs = 1_000;
const rateScale = 100;

/** Decides which requests a rate limiter in the lab admits. */
export const limiter = ({ perSecond, burst }: { perSecond: number; burst: number }) => {
  let time = 0;
  const rateLimiter = createLimiter({
    limit: Math.round(perSecond * rateScale),
    perMs: rateScale * 1_000 * microsPerMs,
    burst,
    now: () => time,
  });
  return {
    allow: (now: number): boolean => {
      time = Math.floor(now * microsPerMs);
      return rateLimiter.take('everybody').allowed;
    },
  };
};
