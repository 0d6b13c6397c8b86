/** What a suite sees of Python's objects. */

/** The name of a Python class, its methods and its other attributes. */
export type Shape = [name: string, methods: string[], properties: string[]];

/** Calls a method, or reads an attribute if there are no `args`. */
type CallMember = (self: object, member: string, args?: unknown[]) => unknown;

/** The names that the running test has looked for in vain, each with the name of the class. */
export const missingMembers = new Map<string, string>();

/** The end of a stand-in's prototype chain, which only the reads of missing members reach. */
const reportingMissing = (owner: string): object =>
  new Proxy(
    {},
    {
      get(target, key, receiver): unknown {
        if (typeof key === 'string' && !(key in target)) missingMembers.set(key, owner);
        return Reflect.get(target, key, receiver);
      },
    },
  );

export function standInClass(shape: Shape, call: CallMember): new () => object {
  const [name, methods, properties] = shape;
  // oxlint-disable-next-line typescript/no-extraneous-class -- its members are added below
  const Class = Object.defineProperty(class {}, 'name', { value: name });
  Reflect.setPrototypeOf(Class.prototype, reportingMissing(name));
  for (const member of methods)
    Reflect.set(Class.prototype, member, function (this: object, ...args: unknown[]) {
      return call(this, member, args);
    });
  for (const member of properties)
    Object.defineProperty(Class.prototype, member, {
      get(this: object) {
        return call(this, member);
      },
    });
  return Class;
}
