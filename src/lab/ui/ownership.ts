import type { LearnerCode } from '../model/learner-code.ts';
import { appliesTo, roleDescriptions, type OwnKata } from '../model/own-kata.ts';
import type { Stage } from './stage.ts';
import { titleOf } from './results/labels.ts';

/** Something in a design that somebody has built: the learner, if the kata is passed, or we. */
export interface Role {
  part: string;
  description: string;
  /** The kata in which the learner builds it; undefined if there is none. */
  kata?: Pick<OwnKata, 'slug' | 'title'>;
}

/** Every piece of a design, from the top. `program` is the kata that is the service itself: its code runs elsewhere, here only its work counts. */
export function rolesOf({ design, layout }: Stage, katas: readonly OwnKata[], program: OwnKata): Role[] {
  const topOf = (id: string): number => layout.positions[id]?.[1] ?? 0;
  const parts = Object.entries(design.parts).sort(([a], [b]) => topOf(a) - topOf(b));
  return parts.flatMap(([id, part]): Role[] => {
    const name = titleOf(design, id);
    if (part.kind === 'clients') return [];
    if (part.kind === 'service')
      return [{ part: name, description: 'answers the requests (simulated here)', kata: program }];
    const own = katas.flatMap((kata) =>
      kata.gives
        .filter((role) => appliesTo({ gives: [role] }, part))
        .map((role: keyof LearnerCode) => ({ part: name, description: roleDescriptions[role], kata })),
    );
    return own.length > 0 ? own : [{ part: name, description: 'all of it' }];
  });
}
