/** Imports no schemas, which are large: the sandbox loads this module again for every run. */
import type { Design, Fault } from './design.ts';
import { simulate, type Options } from '../engine/simulate.ts';
import { ratePerSecond, shareMeasured } from './length.ts';
import { whoGives } from './limit.ts';
import type { OwnPart } from './own.ts';
import type { Limit, Result } from './result.ts';
import type { OwnKata } from './own-kata.ts';

/**
 * The reader's settings, as plain JSON. They are sent to `/lab/scene.js`, which may be from another release: do
 * not rename the fields.
 */
export interface Run {
  design: Design;
  load: number;
  /** An index into the design's incidents. Undefined means no incident. */
  incident?: number | undefined;
  /** Roughly how many requests to measure. */
  requests?: number;
  /** The katas whose code replaces the built-in code. */
  own?: readonly (Pick<OwnKata, 'slug' | 'gives'> & { title?: string })[];
}

/** A result and, if it misses the objective, the bottleneck in `gives`. */
export type Measured = Result & { gives?: Limit['gives'] };

/** The window is this multiple of the time at which the last fault ends, to show whether the system recovers. */
const afterFaults = 2.5;

/** Enough for two digits of p99, and few enough to keep up with a moving slider. */
const usual = 30_000;

/**
 * A run of this multiple of the measured requests takes about 0.3 s. Heavier overload fails in the same way and
 * only takes longer to simulate.
 */
const plenty = 8;

/**
 * The measurement window of a figure. A longer run dilutes the effect of a fault, so a limit is valid for one
 * length only.
 */
export function lengthOf(faults: readonly Fault[], requests = usual): Pick<Options, 'seconds' | 'requests'> {
  const lastMs = Math.max(0, ...faults.map(({ atMs, forMs }) => atMs + forMs));
  return lastMs > 0 ? { seconds: (lastMs / 1_000) * afterFaults } : { requests };
}

/**
 * Simulates the reader's settings. If that would be slow, tries a lower load first. If the design already fails
 * there, returns that result, whose `load` is the lower one.
 */
export function play(
  { design, load, incident, requests = usual }: Run,
  own: Record<string, OwnPart> = {},
): Measured {
  const happens = incident === undefined ? [] : (design.incidents[incident]?.faults ?? []);
  const faults = [...design.faults, ...happens];
  const length = lengthOf(faults, requests);
  const runAt = (times: number): Measured => {
    const result = simulate(design, {
      load: times,
      faults,
      own,
      ...length,
    });
    return result.met ? result : { ...result, gives: whoGives(design, result) };
  };
  // A run continues for about a second after the window, until the last request finishes.
  const measured = requests * shareMeasured(design);
  const seconds = 1 + (length.seconds ?? measured / ratePerSecond(design, load));
  const much = Number(((plenty * measured) / seconds / ratePerSecond(design, 1)).toPrecision(1));
  if (load <= much) return runAt(load);
  const early = runAt(much);
  if (!early.met) return early;
  // Work is proportional to load, and a third above capacity fails in any design.
  const fullest = Math.max(...Object.values(early.parts).map(({ asked }) => asked));
  const tooMuch = Number(((much * 1.33) / fullest).toPrecision(2));
  const later = tooMuch < load ? runAt(tooMuch) : undefined;
  return later && !later.met ? later : runAt(load);
}
