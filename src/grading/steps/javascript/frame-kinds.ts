interface Traits {
  /** Follows the name of the function or class in the stack. */
  suffix?: string;
  /** Whether it is a part of `new`. */
  constructs?: boolean;
  /** Whether it prepares a function, which then continues its call. */
  isPrelude?: boolean;
}

/** `fields` initialises an instance for its constructor, and `onlyFields` does so in a class that has none. */
export type FrameKind =
  'function' | 'getter' | 'generator' | 'constructor' | 'fields' | 'onlyFields' | 'default';

/** The kinds of code that run in a frame. */
export const frameKinds: Record<FrameKind, Traits> = {
  function: {},
  getter: {},
  generator: {},
  constructor: { suffix: ' (constructor)', constructs: true },
  fields: { suffix: ' (fields)', constructs: true, isPrelude: true },
  onlyFields: { suffix: ' (fields)', constructs: true },
  default: { suffix: ' (default value)', isPrelude: true },
};
