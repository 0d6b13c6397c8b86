import {
  Builder,
  lengthAfter,
  lengthBefore,
  lengthOf,
  normalize,
  requireLength,
  sizeOf,
  type Operation,
} from './operation';
import { Reader } from './reader';

/** One operation that does what `first` and then `second` do. */
export function compose(first: Operation, second: Operation): Operation {
  const [one, other] = [normalize(first), normalize(second)];
  requireLength(lengthBefore(other), lengthAfter(one));
  const [earlier, later] = [new Reader(one), new Reader(other)];
  const result = new Builder();
  while (earlier.next !== undefined || later.next !== undefined) {
    // What `first` deletes and what `second` inserts is not in the text between the two, so it is copied.
    if (typeof earlier.next === 'object') result.add(earlier.take());
    else if (typeof later.next === 'string') result.add(later.take());
    else overlap(earlier, later, result);
  }
  return result.finish();
}

/** Composes a run of characters that `earlier` retains or inserts, and that `later` then retains or deletes. */
const overlap = (earlier: Reader, later: Reader, result: Builder): void => {
  const size = Math.min(sizeOf(earlier.next ?? 0), sizeOf(later.next ?? 0));
  const [before, after] = [earlier.take(size), later.take(size)];
  if (typeof after === 'number') result.add(before);
  // An insert that is deleted again cancels out.
  else if (typeof before === 'number') result.add(after);
};

/** The operation that undoes `operation`. `text` is the text before it, which supplies the deleted characters. */
export function invert(operation: Operation, text: string): Operation {
  const parts = normalize(operation);
  const characters = [...text];
  requireLength(lengthBefore(parts), characters.length);
  const result = new Builder();
  let at = 0;
  for (const part of parts) {
    if (typeof part === 'string') {
      result.delete(lengthOf(part));
      continue;
    }
    if (typeof part === 'number') result.retain(part);
    else result.insert(characters.slice(at, at + part.delete).join(''));
    at += sizeOf(part);
  }
  return result.finish();
}
