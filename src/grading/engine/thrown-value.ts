import { print } from '../../kit/print.ts';

/** What the kit adds to whatever is thrown, to be passed on and not printed. */
const kitFields = ['story', 'why', 'trace', 'headline'];

/** What was thrown, as an error: what is none is told by its value. Never throws, whatever the value does when it is read. */
export function toErrorObject(thrown: unknown): object {
  if (typeof thrown !== 'object' || thrown === null)
    return { name: 'Error', message: describeNonError(thrown) };
  if (typeof safeGet(thrown, 'message') === 'string') return thrown;
  const extras = kitFields
    .map((key) => [key, safeGet(thrown, key)])
    .filter(([, value]) => value !== undefined);
  return {
    name: 'Error',
    message: describeNonError(withoutKitFields(thrown)),
    ...Object.fromEntries(extras),
  };
}

const describeNonError = (value: unknown): string => `threw ${print(value)}, which is not an Error`;

function safeGet(from: object, key: string): unknown {
  try {
    return Reflect.get(from, key);
  } catch {
    return undefined;
  }
}

/** The same without what the kit has added. */
function withoutKitFields(thrown: object): object {
  try {
    if (!kitFields.some((key) => Object.hasOwn(thrown, key))) return thrown;
    const own = Object.entries(Object.getOwnPropertyDescriptors(thrown)).filter(
      ([key]) => !kitFields.includes(key),
    );
    return Object.create(Reflect.getPrototypeOf(thrown), Object.fromEntries(own)) as object;
  } catch {
    return thrown;
  }
}
