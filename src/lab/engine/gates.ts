import type { PartOf } from '../model/parts.ts';
import type { OwnPart } from '../model/own.ts';

/** A part that may turn requests away before they cost anything. */
export interface Gate {
  passes: (now: number) => boolean;
  /** Is told how each request that passed went. */
  learn?: (now: number, failed: boolean) => void;
}

/** A token bucket, unless the learner’s own limiter decides. */
export function limiter({ perSecond, burst }: PartOf<'limiter'>, own?: OwnPart): Gate {
  if (own?.limiter) {
    const made = own.limiter({ perSecond, burst });
    return { passes: (now) => Boolean(made.allow(now)) };
  }
  let tokens = burst;
  let before = 0;
  return {
    passes: (now) => {
      tokens = Math.min(burst, tokens + ((now - before) / 1_000) * perSecond);
      before = now;
      if (tokens < 1) return false;
      tokens -= 1;
      return true;
    },
  };
}

/** Opens when too many of the last calls failed; after a while lets one through, and closes if that goes well. */
export function breaker(
  { errors, window, openMs }: PartOf<'breaker'>,
  note: (at: number, what: 'opens' | 'closes') => void,
): Gate {
  const last = new Uint8Array(window);
  let calls = 0;
  let failures = 0;
  let openUntil = 0;
  let trying = false;
  const close = (now: number): void => {
    note(now, 'closes');
    last.fill(0);
    calls = failures = openUntil = 0;
  };
  return {
    passes: (now) => {
      if (openUntil === 0) return true;
      if (now < openUntil || trying) return false;
      trying = true;
      return true;
    },
    learn: (now, failed) => {
      if (trying) {
        trying = false;
        if (failed) openUntil = now + openMs;
        else close(now);
      } else if (openUntil === 0) {
        const at = calls++ % window;
        failures += Number(failed) - (last[at] as number);
        last[at] = Number(failed);
        if (calls < window || failures < errors * window) return;
        openUntil = now + openMs;
        note(now, 'opens');
      }
    },
  };
}
