import { batch, signal, type ReadonlySignal } from '@preact/signals';
import type { Move } from './trace.ts';

/** The initial state: the moves already made, and the effective code length (see `Input`). */
export interface Start {
  moves?: readonly Move[];
  letters?: number;
}

/** The reader's settings. Any change replays all moves. */
export interface Choices {
  moves: ReadonlySignal<readonly Move[]>;
  letters: ReadonlySignal<number>;
  /** The number of messages displayed; Infinity for all. */
  position: ReadonlySignal<number>;
  /** The index of the link that visits and changes apply to. */
  link: ReadonlySignal<number>;
  /** Appends a move and sets the playback position to `shown` messages. */
  add(move: Move, shown: number): void;
  showUpTo(position: number): void;
  pick(link: number): void;
  spell(letters: number): void;
  restart(): void;
}

/** Few enough to replay instantly and for the reader to follow. */
export const mostMoves = 40;

/** Two concurrent visits: the first problem that an app must handle. */
const begun: readonly Move[] = [{ do: 'shorten' }, { do: 'both-visit', link: 0 }];

export function openChoices({ moves: done = begun, letters: length = 2 }: Start): Choices {
  const moves = signal<readonly Move[]>(done);
  const letters = signal(length);
  const position = signal(Infinity);
  const link = signal(0);
  return {
    moves,
    letters,
    position,
    link,
    add: (move, shown) =>
      batch(() => {
        moves.value = [...moves.value, move];
        position.value = shown;
      }),
    showUpTo: (next) => void (position.value = next),
    pick: (next) => void (link.value = next),
    spell: (next) => batch(() => ((letters.value = next), (position.value = Infinity))),
    restart: () => batch(() => ((moves.value = []), (position.value = Infinity), (link.value = 0))),
  };
}
