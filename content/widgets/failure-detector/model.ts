import type { StateOf } from '../../../src/figures/parts/fragment.ts';
import { choiceKnob, decades, numberKnob } from '../../../src/figures/parts/knobs.ts';
import { everyMs, measured } from './measured.ts';

export const knobs = {
  /** The monitored process. */
  process: choiceKnob('busy', ['quiet', 'busy']),
  /** A process is declared dead after this long without a heartbeat. */
  timeoutMs: numberKnob(300, decades(150, 20_000, [1, 1.5, 2, 3, 5, 7])),
  /** A fixed timeout, or one that follows the average of the recent gaps. */
  rule: choiceKnob('fixed', ['fixed', 'adaptive']),
};
export type State = StateOf<typeof knobs>;

/** A received heartbeat. Times are in ms. */
export interface Beat {
  at: number;
  /** Time since the previous heartbeat. */
  gap: number;
  /** The timeout that applied to this gap. */
  limit: number;
}

/** The number of recent gaps that the adaptive rule averages. */
const memory = 100;

/**
 * Pairs each heartbeat with the timeout in effect. Like Cassandra's failure detector, the adaptive rule
 * scales the timeout in proportion to the average of the recent gaps.
 */
export function beatsOf({ timeoutMs, rule }: Omit<State, 'process'>, gaps: readonly number[]): Beat[] {
  let [at, sum] = [0, 0];
  return gaps.map((gap, index) => {
    const known = Math.min(index, memory);
    const average = known === 0 ? everyMs : sum / known;
    at += gap;
    sum += gap - (index >= memory ? (gaps[index - memory] ?? 0) : 0);
    return { at, gap, limit: rule === 'fixed' ? timeoutMs : (timeoutMs * average) / everyMs };
  });
}

export const watch = (state: State): Beat[] => beatsOf(state, measured[state.process]);

/** Counts the heartbeats that arrived after their sender was declared dead. */
export const falseAlarms = (beats: readonly Beat[]): number =>
  beats.filter(({ gap, limit }) => gap > limit).length;

/** The worst-case time to detect a crash, in ms, averaged over all heartbeats. */
export const noticedAfter = (beats: readonly Beat[]): number =>
  beats.reduce((sum, { limit }) => sum + limit, 0) / beats.length;

/**
 * Reduces the heartbeats for plotting, to the longest gap and the mean timeout in each bucket of `bucketMs`.
 */
export function stretches(beats: readonly Beat[], stretchMs: number): Beat[] {
  const groups = new Map<number, Beat[]>();
  for (const beat of beats) {
    const place = Math.floor(beat.at / stretchMs);
    groups.set(place, [...(groups.get(place) ?? []), beat]);
  }
  return [...groups].map(([place, group]) => ({
    at: place * stretchMs,
    gap: Math.max(...group.map(({ gap }) => gap)),
    limit: noticedAfter(group),
  }));
}
