/** Formats the arguments of `console.log`. */
import type { SnapshotSerializer } from 'vitest';
import { format } from 'vitest/internal/browser';
import { privateFieldsOf } from '../../kit/sim/node-fields.ts';

/** How much of a private field is printed. It often holds a whole data structure, in which all nodes are linked. */
const limits = { depth: 2, items: 100 };

/** Built-in collections, errors and objects with `toJSON` have a format of their own. */
function showsPrivateFields(value: unknown): boolean {
  if (typeof value !== 'object' || value === null || privateFieldsOf(value).length === 0) return false;
  return Object.prototype.toString.call(value) === '[object Object]' && !('toJSON' in value);
}

/** Prints an instance with its `#private` fields, as a browser's console does. */
const instancePrinter: SnapshotSerializer = {
  test: showsPrivateFields,
  serialize(instance: object, config, indentation, depth, ancestors, printer) {
    const { name } = instance.constructor;
    if (ancestors.includes(instance)) return '[Circular]';
    if (depth >= config.maxDepth) return `[${name}]`;
    const maxDepth = Math.min(config.maxDepth, depth + 1 + limits.depth);
    const brief = { ...config, maxDepth, maxWidth: limits.items };
    const path = [...ancestors, instance];
    const fields = [...Object.entries(instance), ...privateFieldsOf(instance)].map(([key, value]) => {
      const text = printer(value, key.startsWith('#') ? brief : config, indentation, depth + 1, path);
      return `${key}: ${text}`;
    });
    return `${name} { ${fields.join(', ')} }`;
  },
};

const options = { plugins: [instancePrinter] };

/** As in Node. After a template, Vitest's `format` would print `10n` as `10`, and without one it quotes strings. */
export function formatArguments(args: unknown[]): string {
  const [first] = args;
  const specifiers = typeof first === 'string' ? first.replaceAll('%%', '').match(/%[sdjifoOc]/g) : undefined;
  const used = specifiers === undefined ? 0 : 1 + (specifiers?.length ?? 0);
  try {
    const rest = args
      .slice(used)
      .map((value) => (typeof value === 'string' ? value : format([value], options)));
    return [...(used > 0 ? [format(args.slice(0, used), options)] : []), ...rest].join(' ');
  } catch {
    return '[a value that cannot be printed]';
  }
}
