/**
 * Whether two objects agree in what Node's `assert` compares and the `assert` package overlooks, because it is not in
 * an enumerable property. `patches.ts` adds the call. The objects are not identical, and have the same tag.
 */
export function haveSameHiddenState(
  one: object,
  other: object,
  isEqual: (one: unknown, other: unknown) => boolean,
): boolean {
  const agreeIn = (key: string): boolean => isEqual(Reflect.get(one, key), Reflect.get(other, key));
  // The package looks only at the first object's kind, so that an object with a forged tag would equal any map.
  if (kinds.some((kind) => one instanceof kind !== other instanceof kind)) return false;
  if (one instanceof URL) return agreeIn('href');
  if (one instanceof RegExp) return agreeIn('lastIndex');
  if (one instanceof Error)
    return 'cause' in one === 'cause' in other && agreeIn('cause') && agreeIn('errors');
  return !(one instanceof WeakMap || one instanceof WeakSet || one instanceof Promise);
}

const kinds = [
  Array,
  ArrayBuffer,
  Date,
  Error,
  Map,
  RegExp,
  Set,
  URL,
  Object.getPrototypeOf(Uint8Array) as typeof Uint8Array,
];
