import type { OwnPart } from '../model/own.ts';
import { fits, jobs, type OwnKata } from '../model/own-kata.ts';
import type { Stage } from './stage.ts';
import { titleOf } from './labels.ts';

/** Something in a design that somebody has built: the learner, if the kata is passed, or we. */
export interface Piece {
  part: string;
  does: string;
  /** The kata in which the learner builds it; undefined if there is none. */
  kata?: Pick<OwnKata, 'slug' | 'title'>;
}

/** Every piece of a design, from the top. `program` is the kata that is the service itself: its code runs elsewhere, here only its work counts. */
export function piecesOf({ design, layout }: Stage, katas: readonly OwnKata[], program: OwnKata): Piece[] {
  const topOf = (id: string): number => layout.places[id]?.[1] ?? 0;
  const parts = Object.entries(design.parts).sort(([a], [b]) => topOf(a) - topOf(b));
  return parts.flatMap(([id, part]): Piece[] => {
    const name = titleOf(design, id);
    if (part.kind === 'clients') return [];
    if (part.kind === 'service')
      return [{ part: name, does: 'answers the requests (simulated here)', kata: program }];
    const own = katas.flatMap((kata) =>
      kata.gives
        .filter((give) => fits({ gives: [give] }, part))
        .map((give: keyof OwnPart) => ({ part: name, does: jobs[give], kata })),
    );
    return own.length > 0 ? own : [{ part: name, does: 'all of it' }];
  });
}
