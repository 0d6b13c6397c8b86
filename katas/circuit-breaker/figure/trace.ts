import { random, virtualTime } from 'lockstep/kit';
import type { CircuitBreaker } from '../solution/circuit-breaker.ts';
import type { retry } from '../solution/retry.ts';
import type { BreakerOptions, Report } from '../solution/types.ts';

export const durationMs = 2_400;
export const outage = { from: 300, to: 1_400 };

/**
 * A call starts every 100 ms. `latencies` has those that take time, by their start. `expected` has a character
 * per call: `+` if a correct breaker allows it.
 */
const breakerScenarios = {
  outage: { latencies: {}, expected: '+++++----+----++++++++++' },
  late: { latencies: { 0: 1_050, 900: 250 }, expected: '+++++----+-------+++++++' },
  lost: { latencies: { 900: Infinity }, expected: '+++++----+----++++++++++' },
} satisfies Record<string, { latencies: Record<number, number>; expected: string }>;

export interface Input {
  scenario: 'retries' | keyof typeof breakerScenarios;
}

/** A call in one of the lanes. `wrong` says how it differs from what correct code does. */
interface Call {
  lane: string;
  at: number;
  /** When its result arrives, if that takes time. */
  end?: number;
  result: 'success' | 'failure' | 'rejected';
  wrong?: string;
}

/** `broken` is the error that ended the run, if any. */
export interface Trace {
  lanes: string[];
  calls: Call[];
  broken?: string;
}

const resultAt = (at: number) => (at >= outage.from && at < outage.to ? 'failure' : 'success');
const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** Five clients call the service just as it fails. Each has its own random numbers and its own clock. */
export async function runRetries(run: typeof retry): Promise<Trace> {
  const trace: Trace = { lanes: [1, 2, 3, 4, 5].map((n) => `client ${n}`), calls: [] };
  const attempts = 8;
  const baseMs = 200;
  const capMs = 800;
  const unavailable = new Error('503');
  for (const lane of trace.lanes) {
    const time = virtualTime(outage.from);
    const draws = random(1).fork(lane);
    const expectedDraws = random(1).fork(lane);
    let retries = -1;
    let lastAt = 0;
    const call = (): Promise<void> => {
      const at = time.now();
      if (retries >= attempts - 1) throw new Error(`retry made more than ${attempts} attempts`);
      const expectedMs = retries < 0 ? at : expectedDraws.float() * Math.min(capMs, baseMs * 2 ** retries);
      const wrong = `${lane} retries after ${Math.round(at - lastAt)} ms instead of ${Math.round(expectedMs)} ms`;
      trace.calls.push({
        lane,
        at,
        result: resultAt(at),
        ...(Math.abs(at - lastAt - expectedMs) > 1 && { wrong }),
      });
      retries = retries + 1;
      lastAt = at;
      return resultAt(at) === 'success' ? Promise.resolve() : Promise.reject(unavailable);
    };
    const options = {
      attempts,
      baseMs,
      capMs,
      isTransient: () => true,
      random: draws.float,
      sleep: time.wait,
    };
    try {
      await time.finish(run(call, options));
    } catch (error) {
      if (error !== unavailable) return { ...trace, broken: messageOf(error) };
    }
  }
  return trace;
}

export function runBreaker(
  create: (options: BreakerOptions) => Pick<CircuitBreaker, 'allow'>,
  scenario: keyof typeof breakerScenarios,
): Trace {
  const { latencies, expected }: { latencies: Record<number, number>; expected: string } =
    breakerScenarios[scenario];
  const trace: Trace = { lanes: ['allowed', 'slow calls', 'rejected'], calls: [] };
  const inFlight: { end: number; succeeds: boolean; report: Report }[] = [];
  let at = 0;
  try {
    const breaker = create({ window: 4, failureRate: 0.5, openMs: 500, now: () => at });
    for (; at < durationMs; at += 50) {
      if (at % 100 === 0) {
        const report = breaker.allow();
        const isWrong = Boolean(report) !== (expected[at / 100] === '+');
        const wrong = isWrong && {
          wrong: `the call at ${at} ms should be ${report ? 'rejected' : 'allowed'}`,
        };
        const end = at + (latencies[at] ?? 0);
        const lane = end > at ? 'slow calls' : 'allowed';
        if (report) {
          trace.calls.push({ lane, at, end: Math.min(end, durationMs), result: resultAt(at), ...wrong });
          inFlight.push({ end, succeeds: resultAt(at) === 'success', report });
        } else trace.calls.push({ lane: 'rejected', at, result: 'rejected', ...wrong });
      }
      for (const { end, succeeds, report } of inFlight) if (end === at) report(succeeds);
    }
    return trace;
  } catch (error) {
    return { ...trace, broken: messageOf(error) };
  }
}
