import type { Design, Fault } from '../model/design.ts';
import { runEventLoop } from './core/event-loop.ts';
import type { OwnPart } from '../model/own.ts';
import type { Prices } from '../model/prices.ts';
import { buildResult } from './metrics/build-result.ts';
import type { Result } from '../model/result.ts';
import { secondsFor, warmUpMsFor } from '../model/length.ts';

export interface Options {
  /** In times of what the design's clients ask for. Default: 1. */
  load?: number;
  /** Same design, options and seed: same result, everywhere. Default: 1. */
  seed?: number;
  /** Length of the measured time. Default: as long as `requests` take, and as the faults last. */
  seconds?: number;
  /** About how many requests are measured if `seconds` does not say it: 100,000, or fewer if each leads to many calls. */
  requests?: number;
  /** In place of the design's own: `[...design.faults, ...incident.faults]` lets an incident happen. */
  faults?: readonly Fault[];
  /** The learner's code, by the id of its part. */
  own?: Readonly<Record<string, OwnPart>>;
  /** Those that differ from the list. */
  prices?: Prices;
  /** In how many stretches of equal length the run is told. Default: 60. */
  moments?: number;
  /** The id of a part: its machines are told one by one, in `present` of each moment. */
  watch?: string;
}

/** Runs a design that `checkDesign` has accepted. Takes about a second for a million requests. */
export function simulate(design: Design, options: Options = {}): Result {
  const { load = 1, seed = 1, own = {}, faults = design.faults, moments = 60, watch } = options;
  const ms = (options.seconds ?? secondsFor(design, { ...options, load, faults })) * 1_000;
  const recorder = runEventLoop(design, {
    load,
    seed,
    ms,
    warmUpMs: warmUpMsFor(design, { ms, load }),
    faults,
    own,
    moments,
    watch,
  });
  return buildResult(design, recorder, { load, faults, prices: options.prices ?? {} });
}
