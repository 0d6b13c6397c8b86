import type { NodeStorage } from 'lockstep/kit';
import type { Hint } from './messages';
import { merge, versionOf } from './versions';

const HINTS = 'hints';

/** The writes that this node keeps for unreachable replicas, merged into one hint per replica and key. */
export class Hints {
  all: readonly Hint[];
  readonly #storage: NodeStorage;

  constructor(storage: NodeStorage) {
    this.#storage = storage;
    this.all = storage.get<Hint[]>(HINTS) ?? [];
  }

  add(hint: Hint): void {
    const existing = this.#find(hint);
    const copy = existing ? merge(existing.copy, hint.copy) : hint.copy;
    this.#save([...this.#except(existing), { ...hint, copy }]);
  }

  /** Deletes an acknowledged hint, unless a newer write has been merged into it since. */
  acknowledge(hint: Hint): void {
    const existing = this.#find(hint);
    if (existing && versionOf(existing.copy) === versionOf(hint.copy)) this.#save(this.#except(existing));
  }

  #find({ replica, key }: Hint): Hint | undefined {
    return this.all.find((hint) => hint.replica === replica && hint.key === key);
  }

  #except(excluded: Hint | undefined): Hint[] {
    return this.all.filter((hint) => hint !== excluded);
  }

  #save(hints: readonly Hint[]): void {
    this.all = hints;
    this.#storage.set(HINTS, hints);
    this.#storage.sync();
  }
}
