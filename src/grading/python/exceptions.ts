const errorClasses: Record<string, ErrorConstructor> = { RangeError, TypeError, SyntaxError, Error };

/** A Python exception, as an instance of the class that a suite expects, under its own name. */
export function toError([base, name, message, frames, details]: [
  string,
  string,
  string,
  string,
  object,
]): Error {
  const error = new (errorClasses[base] ?? Error)(message);
  Object.defineProperty(error, 'name', { value: name, writable: true, configurable: true });
  return Object.assign(error, { stack: `${name}: ${message}${frames}` }, details);
}
