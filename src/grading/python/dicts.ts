/** A dict and a dataclass both reach a suite as plain objects, but only a dataclass's keys are names. */
const dicts = new WeakSet<object>();

export function markDict<T extends object>(value: T): T {
  dicts.add(value);
  return value;
}

export const isDict = (value: object): boolean => dicts.has(value);
