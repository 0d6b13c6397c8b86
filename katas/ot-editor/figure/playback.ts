import { useFrames, usePlayer, wantsLessMotion } from 'lockstep/figures/parts/player.ts';
import type { FigureModel } from './model.ts';
import type { Trace } from './trace.ts';

/** The slowdown of playback: an 80 ms delay lasts 0.8 s on screen. */
export const SLOWDOWN = 10;
/** The pause between events when the reader prefers reduced motion, in ms. */
const STEP_PAUSE_MS = 700;

/** The index of the last snapshot at or before `time`. */
export const snapshotIndexAt = ({ moments }: Trace, time: number): number =>
  Math.max(
    0,
    moments.findLastIndex(({ at }) => at <= time),
  );

/** Plays a trace frame by frame, or event by event when the reader prefers reduced motion. */
export interface Playback {
  readonly isPlaying: boolean;
  play(): void;
  pause(): void;
  /** Advances to the next event. Returns false if there is none. */
  step(): boolean;
}

/** Time stands still while the trace `isStale`. Otherwise an edit would apply to a text that its user has not seen. */
export function usePlayback(
  trace: Trace | undefined,
  { time, goTo }: FigureModel,
  isStale: boolean,
): Playback {
  const end = trace?.moments.at(-1)?.at ?? 0;
  const step = () => {
    const next = trace?.moments.find(({ at }) => at > time.peek());
    if (next) goTo(next.at);
    return next !== undefined;
  };
  const frames = useFrames((ms) => {
    if (isStale) return true;
    const to = time.peek() + ms / SLOWDOWN;
    goTo(Math.max(time.peek(), Math.min(end, to)));
    return to < end;
  });
  const steps = usePlayer(() => isStale || step(), STEP_PAUSE_MS);
  return {
    isPlaying: frames.playing.value || steps.playing.value,
    play: () => (wantsLessMotion() ? steps : frames).play(),
    pause: () => {
      frames.pause();
      steps.pause();
    },
    step,
  };
}
