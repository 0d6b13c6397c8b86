import { random, type Random } from '../../kit/random.ts';

/**
 * The source of Python's `os.urandom`, and so of `random`, `uuid` and `secrets`. It is seeded with the ID of each stage and
 * test, so a verdict repeats, and a test gets the same numbers whether or not others ran before it.
 */
export class Entropy {
  #generator: Random = random(0);

  seed(id: string): void {
    this.#generator = random(0).fork(id);
  }

  /** Stands in for the method of `crypto`. */
  getRandomValues(bytes: Uint8Array): Uint8Array {
    for (let index = 0; index < bytes.length; index += 1) bytes[index] = this.#generator.uint32();
    return bytes;
  }
}
