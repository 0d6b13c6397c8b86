/** Stands apart from `play.ts`, whose schemas are large: the sandbox loads this anew for every run. */
import type { Design, Fault } from './design.ts';
import { simulate, type Options } from '../engine/simulate.ts';
import { ratePerSecond, shareMeasured } from './length.ts';
import { whoGives } from './limit.ts';
import type { OwnPart } from './own.ts';
import type { Limit, Result } from './result.ts';
import type { OwnKata } from './own-kata.ts';

/** What the reader has set up, as plain JSON. */
export interface Run {
  design: Design;
  load: number;
  /** The place of an incident in the design's list; without it, nothing out of the ordinary happens. */
  incident?: number | undefined;
  /** About how many are measured. */
  requests?: number;
  /** The learner's katas that do their part. */
  own?: readonly (Pick<OwnKata, 'slug' | 'gives'> & { title?: string })[];
}

/** What a run measured; where the objective is missed, with the part that gave way. */
export type Measured = Result & { gives?: Limit['gives'] };

/** A run goes on for so many times the moment at which the last fault is over: does the system find its way back? */
const afterFaults = 2.5;

/** Enough to tell p99 to two digits, and few enough to answer while a slider moves. */
const usual = 30_000;

/**
 * A run of so many times the requests that are measured takes some 0.3 s. What is far too much fails alike, and a run of it
 * takes long.
 */
const plenty = 8;

/** How long the figure measures. What a fault does counts for less in a longer run, so a limit holds for one length only. */
export function lengthOf(faults: readonly Fault[], requests = usual): Pick<Options, 'seconds' | 'requests'> {
  const lastMs = Math.max(0, ...faults.map(({ atMs, forMs }) => atMs + forMs));
  return lastMs > 0 ? { seconds: (lastMs / 1_000) * afterFaults } : { requests };
}

/**
 * Runs what is set up. Where that would take long, a lower load is tried first: if the design gives way there already, that is
 * the answer, and its `load` says so.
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
  // A run goes on for about a second, until the last of its requests is answered.
  const measured = requests * shareMeasured(design);
  const seconds = 1 + (length.seconds ?? measured / ratePerSecond(design, load));
  const much = Number(((plenty * measured) / seconds / ratePerSecond(design, 1)).toPrecision(1));
  if (load <= much) return runAt(load);
  const early = runAt(much);
  if (!early.met) return early;
  // Work grows with the load: a third more than the cores can do is too much, whatever else there is.
  const fullest = Math.max(...Object.values(early.parts).map(({ asked }) => asked));
  const tooMuch = Number(((much * 1.33) / fullest).toPrecision(2));
  const later = tooMuch < load ? runAt(tooMuch) : undefined;
  return later && !later.met ? later : runAt(load);
}
