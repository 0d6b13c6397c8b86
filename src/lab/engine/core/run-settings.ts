import type { ComponentFault } from '../../model/design.ts';
import type { LearnerCode } from '../../model/learner-code.ts';
import type { Prices } from '../../model/prices.ts';
import type { DemandProbe } from './simulation.ts';

export interface SimulationOptions {
  /** Multiplies the clients' request rate. Default: 1. */
  load?: number;
  /** The same design, options and seed give the same result on every platform. Default: 1. */
  seed?: number;
  /** The length of the measurement window. Default: long enough for `requests` and for the faults. */
  seconds?: number;
  /**
   * Roughly how many requests to measure if `seconds` is not set. Default: 100,000; scaled down for a large
   * fan-out.
   */
  requests?: number;
  /** Replaces the design's faults. Pass `[...design.faults, ...incident.faults]` to run an incident. */
  faults?: readonly ComponentFault[];
  /** The learner's code, by component ID. */
  own?: Readonly<Record<string, LearnerCode>>;
  /** Overrides of the list prices. */
  prices?: Prices;
  /** The number of equal intervals in the time series. Default: 60. */
  moments?: number;
  /** The ID of a component whose instances are reported individually, in `present` of each interval. */
  watch?: string;
  /** Also records `telemetry`, which makes the run slower. */
  monitored?: boolean;
  /** The run is stopped, and not judged, after this many events. Default: 30 million, which take about 10 s. */
  maxEvents?: number;
  /** Ends the run as soon as it is certain to miss the objective. Its result then covers the time until then. */
  stopOnMiss?: boolean;
  /** Lifts the limits of the machines, and measures what the traffic asks of them. */
  demand?: DemandProbe;
}

/** The options with their defaults, and the lengths of the measurement window and of the warm-up before it. */
export type RunSettings = SimulationOptions &
  Required<Pick<SimulationOptions, 'load' | 'seed' | 'faults' | 'own' | 'moments'>> & {
    ms: number;
    warmUpMs: number;
  };
