/**
 * Text patches to the packages behind Node's modules, applied when they are bundled. A replacement may use the export
 * of `hidden-state.ts`, which the bundler injects, and `__print`, which the engine provides.
 */
import type { SourcePatch } from '../engine/vitest-patches.ts';

export const nodeModulePatches: readonly SourcePatch[] = [
  {
    reason: 'leaves it to `buffer.ts` to make `Buffer` inherit from the frozen `Uint8Array`',
    pattern: /^Object\.setPrototypeOf\(Buffer.*$/gm,
    replacement: '',
    count: 2,
  },
  {
    reason: 'reads base64url, whose alphabet the decoder of base64 accepts',
    pattern: /case 'base64':(?!\s+return base64Slice)/g,
    replacement: "case 'base64url': $&",
    count: 3,
  },
  {
    reason: 'writes base64url',
    pattern: /case 'base64':\s+(return base64Slice.*)/g,
    replacement: "case 'base64url': $1.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', ''); $&",
    count: 1,
  },
  {
    reason: 'accepts any `Uint8Array` in `copy`, `equals`, `fill` and `indexOf`',
    pattern: /Buffer\.isBuffer\((target(?=\)\) throw)|b(?=\)\) throw)|val)\)/g,
    replacement: '($1 instanceof Uint8Array)',
    count: 4,
  },
  {
    reason: 'decodes invalid UTF-8 as Node does',
    pattern: /(?<=function utf8Slice \(buf, start, end\) \{)/g,
    replacement: "return new TextDecoder('utf-8', { ignoreBOM: true }).decode(buf.subarray(start, end));",
    count: 1,
  },
  {
    reason: 'stops reading hex at a pair whose second digit is invalid',
    pattern: /parseInt\((string\.substr\(i \* 2, 2\)), 16\)/g,
    replacement: '/^[\\da-f]{2}/i.test($1) ? $& : NaN',
    count: 1,
  },
  {
    reason: 'compares URLs, the causes of errors and the like',
    pattern: /if \(val1Tag !== val2Tag\)/g,
    replacement:
      'if (val1Tag !== val2Tag || !haveSameHiddenState(val1, val2, (a, b) => innerDeepEqual(a, b, strict, memos)))',
    count: 1,
  },
  {
    reason: 'makes `NaN` loosely equal to itself',
    pattern: /(?<=return |if \()(val1|actual) == (val2|expected)\b/g,
    replacement: '($& || Object.is($1, $2))',
    count: 2,
  },
  {
    reason: 'does the same in `assert.equal`',
    pattern: /(?<=if \()actual != expected/g,
    replacement: '$& && !Object.is(actual, expected)',
    count: 1,
  },
  {
    reason: 'makes invalid dates equal',
    pattern: /(Date\.prototype\.getTime\.call\(val1\)) !== (Date\.prototype\.getTime\.call\(val2\))/g,
    replacement: '!Object.is($1, $2)',
    count: 1,
  },
  {
    reason: 'reports an error of the wrong kind as a failed assertion',
    pattern: /(?<=!expectedException\(actual, error, message, stackStartFn\)\) \{\s+)throw actual;/g,
    replacement:
      'innerFail({ message: message ?? `Expected an error that matches ${error.name || error}, but got ${__print(actual)}.`, operator: stackStartFn.name, stackStartFn });',
    count: 1,
  },
  {
    reason: 'prints values as the kit does, because the `util` package prints every map and set as `{}`',
    pattern: /inspect = _require2?\.inspect/g,
    replacement:
      'inspect = Object.assign((value) => (value instanceof RegExp ? String(value) : __print(value)), { custom: Symbol() })',
    count: 2,
  },
  {
    reason: 'refuses an option that the `events` package would ignore',
    pattern: /(?<=function EventEmitter\(\) \{)/g,
    replacement:
      "if (arguments[0]?.captureRejections) throw new Error('`captureRejections` is not supported here: catch errors in the listener.');",
    count: 1,
  },
  {
    reason: 'resolves relative paths from the root',
    pattern: /cwd = process\.cwd\(\)/g,
    replacement: "cwd = '/'",
    count: 1,
  },
];
