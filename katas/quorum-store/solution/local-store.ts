import type { NodeStorage } from 'lockstep/kit';
import { EMPTY, merge, versionOf, type Copy } from './versions';

type ChangeListener = (key: string, version: string) => void;

/** The disk cannot list its names, so the keys are also stored as a list. */
const KEY_LIST = 'keys';
/** The prefix keeps a client's key, such as 'keys', from colliding with the other names on disk. */
const storageName = (key: string): string => `copy of ${key}`;

/** This node's copy of each key. A change is synced to disk before it can be read. */
export class LocalStore {
  readonly #copies = new Map<string, Copy>();
  readonly #storage: NodeStorage;
  readonly #onChange: ChangeListener;

  constructor(storage: NodeStorage, onChange: ChangeListener) {
    this.#storage = storage;
    this.#onChange = onChange;
  }

  load(): void {
    for (const key of this.#storage.get<string[]>(KEY_LIST) ?? [])
      this.#index(key, this.#storage.get(storageName(key)) as Copy);
  }

  get(key: string): Copy {
    return this.#copies.get(key) ?? EMPTY;
  }

  /** Merges `copy` into this node's copy, syncs any change to disk and returns the result. */
  merge(key: string, copy: Copy): Copy {
    const merged = merge(this.get(key), copy);
    if (versionOf(merged) !== versionOf(this.get(key))) this.#save(key, merged);
    return merged;
  }

  #save(key: string, copy: Copy): void {
    // Write the copy first, so that after a crash every listed key has one.
    this.#storage.set(storageName(key), copy);
    if (!this.#copies.has(key)) this.#storage.set(KEY_LIST, [...this.#copies.keys(), key]);
    this.#storage.sync();
    this.#index(key, copy);
  }

  #index(key: string, copy: Copy): void {
    this.#copies.set(key, copy);
    this.#onChange(key, versionOf(copy));
  }
}
