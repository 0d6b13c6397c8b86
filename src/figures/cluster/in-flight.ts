import type { Arrow } from '../../kit/sim/timeline.ts';

/** A message that is in flight or was just lost. `way` is its progress, from 0 to 1. */
export interface Flight {
  readonly arrow: Arrow;
  readonly way: number;
  readonly isLost: boolean;
}

/** How long a cross marks a lost message, in ms of virtual time. */
const lostMs = 15;

/**
 * How far a lost message is drawn, from 0 to 1. Even one that is dropped immediately travels part of the way.
 */
const lossPoint = ({ fate, sentAt, endsAt }: Arrow): number => {
  if (fate === 'lost' || (fate === 'cut' && endsAt === sentAt)) return 0.45;
  return fate === 'cut' ? 0.8 : 0.95;
};

const isLoss = ({ fate }: Arrow): boolean => fate === 'lost' || fate === 'cut' || fate === 'down';

/** The messages to draw at `time` (ms), after the event at `index`. */
export const flightsAt = (arrows: readonly Arrow[], index: number, time: number): Flight[] =>
  arrows.flatMap((arrow): Flight[] => {
    const { sending, ending = Infinity, sentAt, endsAt } = arrow;
    if (sending > index) return [];
    if (ending <= index)
      return isLoss(arrow) && time - endsAt < lostMs ? [{ arrow, way: lossPoint(arrow), isLost: true }] : [];
    const way = Math.min(1, Math.max(0, (time - sentAt) / Math.max(1, endsAt - sentAt)));
    return [{ arrow, way: isLoss(arrow) ? way * lossPoint(arrow) : way, isLost: false }];
  });
