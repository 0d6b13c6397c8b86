import {
  Builder,
  lengthBefore,
  lengthOf,
  normalize,
  requireLength,
  sizeOf,
  type Operation,
} from './operation';
import { Reader } from './reader';

/**
 * Transforms two concurrent operations so that either order gives the same text. At the same position, `a`
 * inserts first.
 */
export function transform(a: Operation, b: Operation): [Operation, Operation] {
  const [one, other] = [normalize(a), normalize(b)];
  requireLength(lengthBefore(one), lengthBefore(other));
  const [ours, theirs] = [new Reader(one), new Reader(other)];
  const [afterTheirs, afterOurs] = [new Builder(), new Builder()];
  while (ours.next !== undefined || theirs.next !== undefined) {
    if (typeof ours.next === 'string') insert(ours, afterTheirs, afterOurs);
    else if (typeof theirs.next === 'string') insert(theirs, afterOurs, afterTheirs);
    else walk(ours, theirs, afterTheirs, afterOurs);
  }
  return [afterTheirs.finish(), afterOurs.finish()];
}

/** Transforms an insert: its own side still inserts the text, and the other side retains it. */
const insert = (from: Reader, same: Builder, opposite: Builder): void => {
  const text = from.take() as string;
  same.insert(text);
  opposite.retain(lengthOf(text));
};

/** Transforms a run of the original characters. If one side deletes them, the other has nothing left to do. */
const walk = (ours: Reader, theirs: Reader, afterTheirs: Builder, afterOurs: Builder): void => {
  // Neither reader is at its end, because both operations span the same length.
  const size = Math.min(sizeOf(ours.next ?? 0), sizeOf(theirs.next ?? 0));
  const [mine, yours] = [ours.take(size), theirs.take(size)];
  if (typeof yours === 'number') afterTheirs.add(mine);
  if (typeof mine === 'number') afterOurs.add(yours);
};

/** The cursor's index after an operation. An insert exactly at the cursor moves it only if `isOwn`. */
export function transformCursor(cursor: number, operation: Operation, isOwn = false): number {
  const parts = normalize(operation);
  if (!Number.isInteger(cursor) || cursor < 0 || cursor > lengthBefore(parts)) {
    throw new RangeError(`the cursor ${cursor} is not in a text of length ${lengthBefore(parts)}`);
  }
  let [moved, at] = [cursor, 0];
  for (const part of parts) {
    if (typeof part === 'string') {
      if (at < cursor || (isOwn && at === cursor)) moved += lengthOf(part);
      continue;
    }
    const end = at + sizeOf(part);
    if (typeof part === 'object') moved -= Math.max(0, Math.min(cursor, end) - at);
    at = end;
  }
  return moved;
}
