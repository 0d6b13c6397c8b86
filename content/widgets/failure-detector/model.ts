import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { choiceKnob, decades, numberKnob } from 'lockstep/figures/parts/knobs.ts';
import { intervalMs, measured } from './heartbeat-gaps.ts';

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
export interface Heartbeat {
  at: number;
  /** Time since the previous heartbeat. */
  gap: number;
  /** The timeout that applied to this gap. */
  timeout: number;
}

/** The number of recent gaps that the adaptive rule averages. */
const windowSize = 100;

/**
 * Pairs each heartbeat with the timeout in effect. Like Cassandra's failure detector, the adaptive rule
 * scales the timeout in proportion to the average of the recent gaps.
 */
export function applyTimeouts(
  { timeoutMs, rule }: Omit<State, 'process'>,
  gaps: readonly number[],
): Heartbeat[] {
  let at = 0;
  let sum = 0;
  return gaps.map((gap, index) => {
    const samples = Math.min(index, windowSize);
    const average = samples === 0 ? intervalMs : sum / samples;
    at += gap;
    sum += gap - (index >= windowSize ? (gaps[index - windowSize] ?? 0) : 0);
    return { at, gap, timeout: rule === 'fixed' ? timeoutMs : (timeoutMs * average) / intervalMs };
  });
}

export const monitor = (state: State): Heartbeat[] => applyTimeouts(state, measured[state.process]);

/** Counts the heartbeats that arrived after their sender was declared dead. */
export const countFalseAlarms = (heartbeats: readonly Heartbeat[]): number =>
  heartbeats.filter(({ gap, timeout }) => gap > timeout).length;

/** The worst-case time to detect a crash, in ms, averaged over all heartbeats. */
export const detectionTime = (heartbeats: readonly Heartbeat[]): number =>
  heartbeats.reduce((sum, { timeout }) => sum + timeout, 0) / heartbeats.length;

/**
 * Reduces the heartbeats for plotting, to the longest gap and the mean timeout in each bucket of `bucketMs`.
 */
export function downsample(heartbeats: readonly Heartbeat[], bucketMs: number): Heartbeat[] {
  const groups = new Map<number, Heartbeat[]>();
  for (const heartbeat of heartbeats) {
    const bucket = Math.floor(heartbeat.at / bucketMs);
    groups.set(bucket, [...(groups.get(bucket) ?? []), heartbeat]);
  }
  return [...groups].map(([bucket, group]) => ({
    at: bucket * bucketMs,
    gap: Math.max(...group.map(({ gap }) => gap)),
    timeout: detectionTime(group),
  }));
}
