import { print } from '../../../kit/print.ts';
import {
  deferredsOf,
  placeholder,
  placeholders,
  type Callback,
  type Recording,
  type Step,
} from './recording.ts';

/** A longer script is no help in finding a bug. */
const maxScriptSteps = 300;

/** The placeholder for an import. */
export const imported = (name: string, path: string): string => placeholder(`import ${name} ${path}`);

/** This step shares no object with any other, but every pending promise depends on it. */
export const settling = `${imported('settle', 'lockstep/kit')}()`;

const refsIn = (code: string | undefined): string[] => code?.match(placeholders) ?? [];

/** A step that cannot be written as code still affects its objects, so a script about them must not leave it out. */
const refsOf = ({ code, objects = [] }: Step): string[] => [code, ...objects].flatMap(refsIn);

/** The code of a step as an expression. */
export const expressionOf = ({ code = '', isAwaited, isSpread }: Step): string =>
  isAwaited ? `await ${code}` : isSpread ? `[...${code}]` : code;

/** A stand-in that returns what the callback returned: a clock, deferreds, a constant, or a list or table. */
function callbackCode(recording: Recording, callback: Callback): string | undefined {
  const { ref, calls, readTime, deferreds } = callback;
  if (readTime) return `let ${timeOf(ref)};\nconst ${ref} = () => ${timeOf(ref)};`;
  const results = new Set(calls.map(({ result }) => result));
  if (results.has(undefined)) return undefined;
  const [first = 'undefined'] = results;
  const spy = `const ${ref} = ${imported('vi', 'vitest')}.fn`;
  if (deferreds > 0) {
    const list = deferredsOf(callback);
    const body = `  ${list}.push(${imported('deferred', 'lockstep/kit')}());\n  return ${list}.at(-1).promise;`;
    return `const ${list} = [];\n${spy}(() => {\n${body}\n});`;
  }
  if (results.size <= 1) return first === 'undefined' ? `${spy}();` : `${spy}(() => (${first}));`;
  if (calls.length <= maxScriptSteps && calls.every(({ args }) => args.length === 0)) {
    const list = calls.map(({ result = '' }) => `    ${result},\n`).join('');
    return `${spy}(() =>\n  [\n${list}  ][(${ref}.mock.calls.length - 1) % ${String(calls.length)}],\n);`;
  }
  const rows = new Map(calls.map(({ args, result }) => [recording.codeOf(args.join()), result]));
  if (rows.size > maxScriptSteps) return undefined;
  const table = [...rows].map(([key = '', result = '']) => `    [${key}, ${result}],\n`).join('');
  return `${spy}((...args) =>\n  new Map([\n${table}  ]).get(args.join()),\n);`;
}

/** A comment that names the calls which a callback made and its stand-in does not. */
function omissionNote({ ref, nestedCalls, readTime }: Callback): string[] {
  if (readTime || nestedCalls.size === 0) return [];
  const names = [...nestedCalls].join(', ');
  return [`// In the hidden test, ${ref} also calls ${names}. This copy leaves those calls out.`];
}

const timeOf = (ref: string): string => placeholder(`time ${ref.slice(1, -1)}`);

/** The steps that share an object with `ending`, directly or through other steps, and all that they mention. */
function relevantSteps(recording: Recording, steps: readonly Step[], ending: string): [Step[], Set<string>] {
  const owners = recording.callbacks.filter((callback) => ending.includes(deferredsOf(callback)));
  const mentioned = new Set(refsIn(ending));
  // Steps that merely use the same callback are unrelated, unless the ending is about that callback's calls.
  const spies = new Set([
    ...refsIn(ending).filter((ref) => ending.includes(`${ref}.mock`)),
    ...owners.map(({ ref }) => ref),
  ]);
  const isShared = (ref: string): boolean =>
    spies.has(ref) || (/^.(step|pending) /.test(ref) && mentioned.has(ref));
  const chosen = new Set<Step>();
  for (let size = -1; size !== mentioned.size;) {
    size = mentioned.size;
    for (const step of steps) {
      if (chosen.has(step) || !(mentioned.has(step.ref) || refsOf(step).some(isShared))) continue;
      chosen.add(step);
      for (const ref of [step.ref, ...refsOf(step)]) mentioned.add(ref);
    }
    for (const { calls } of recording.callbacks.filter(({ ref }) => mentioned.has(ref)))
      for (const ref of calls.flatMap(({ result }) => refsIn(result))) mentioned.add(ref);
  }
  const kept = steps.filter((step) => chosen.has(step) || step.code === settling);
  return [
    kept.filter(({ code }, i) => code !== settling || (i > 0 && kept[i - 1]?.code !== code)),
    mentioned,
  ];
}

function statementOf(step: Step, isReferenced: boolean): string {
  const { outcome, response, ref, code = '' } = step;
  if (code === settling) return `await ${code};`;
  if (step.rejectsLater && !isReferenced) return `${code}.catch(() => {});`;
  if (outcome && 'error' in outcome) {
    const expect = imported('expect', 'vitest');
    if (!step.isAwaited) return `${expect}(() => ${code}).toThrow();`;
    return isReferenced
      ? `const ${ref} = ${code};\nawait ${ref}.catch(() => {});`
      : `await ${expect}(${code}).rejects.toThrow();`;
  }
  if (isReferenced) return `const ${ref} = ${expressionOf(step)};`;
  if (response) return `${expressionOf(step)}; // → ${String(response.status)}`;
  const isWorthShowing = outcome?.value !== undefined && !code.startsWith('new ');
  const comment = isWorthShowing ? ` // → ${print(outcome.value).replaceAll(/\s/g, ' ')}` : '';
  return `${expressionOf(step)};${comment}`;
}

/**
 * Turns a call that was repeated until it returned false into a loop, because other code may need more
 * repetitions.
 */
function withLoops(lines: readonly string[]): string[] {
  const callIn = (line: string | undefined, result: boolean): string | undefined =>
    new RegExp(`^(await .+\\(\\)); // → ${String(result)}$`).exec(line ?? '')?.[1];
  const repeated = new Set(lines.map((line) => callIn(line, true)));
  const result: string[] = [];
  for (const line of lines) {
    const call = callIn(line, false);
    const isLoop = call !== undefined && repeated.has(call);
    while (isLoop && callIn(result.at(-1), true) === call) result.pop();
    result.push(isLoop ? `while (${call});` : line);
  }
  return result;
}

/**
 * The body of a test: those of the first `count` steps that matter to `ending`, and then `ending`. Undefined
 * if one of them cannot be written as code.
 */
export function scriptOf(recording: Recording, count: number, ending: string): string | undefined {
  const [steps, mentioned] = relevantSteps(recording, recording.steps.slice(0, count), ending);
  const callbacks = recording.callbacks.filter(({ ref }) => mentioned.has(ref));
  const definitions = callbacks.map((callback) => callbackCode(recording, callback));
  const codes = [...definitions, ...steps.map(({ code }) => code), ending];
  if (codes.includes(undefined)) return undefined;
  const referenced = new Set(codes.flatMap(refsIn));
  const times = new Map<Callback, unknown>();
  const setClocks = (step: Step | undefined): string[] =>
    [...(step?.times ?? [])].flatMap(([clock, time]) => {
      if (!callbacks.includes(clock) || Object.is(times.get(clock), time)) return [];
      times.set(clock, time);
      return [`${timeOf(clock.ref)} = ${recording.codeOf(time) ?? 'undefined'};`];
    });
  const lines = withLoops(
    steps.flatMap((step) => [...setClocks(step), statementOf(step, referenced.has(step.ref))]),
  );
  if (lines.length > maxScriptSteps) return undefined;
  const notes = callbacks.flatMap(omissionNote);
  return [...notes, ...definitions, ...lines, ...setClocks(recording.steps[count]), ending].join('\n');
}

/** Names that a variable in a script must not have. */
const reserved =
  'it world env cluster sent sentTo response responses failure delete new in import export default class case';

/** A whole test file: the body's placeholders get names, and its imports are declared. */
export function fileOf(recording: Recording, comments: readonly string[], test: string): string {
  const imports = new Map([['vitest', new Set(['it'])]]);
  const names = new Map<string, string>();
  const ids = [...test.matchAll(placeholders)].map(([, id = '']) => id);
  for (const id of ids) {
    const [kind, name = '', path = ''] = id.split(' ');
    if (kind !== 'import') continue;
    imports.set(path, (imports.get(path) ?? new Set<string>()).add(name));
    names.set(id, name);
  }
  const taken = new Set([...reserved.split(' '), ...names.values()]);
  for (const id of ids.filter((id) => !names.has(id))) {
    if (names.has(id)) continue;
    const [kind, index] = id.split(' ');
    const hint =
      kind === 'time' || kind === 'pending'
        ? kind
        : (kind === 'step' ? recording.steps : recording.callbacks)[Number(index)]?.name;
    const base = /^[a-z]\w*$/i.test(hint ?? '')
      ? (hint ?? '').replace(/^(create|virtual)(?=[A-Z])/, '').replace(/^./, (first) => first.toLowerCase())
      : 'value';
    let name = base;
    for (let n = 2; taken.has(name); n++) name = `${base}${String(n)}`;
    taken.add(name);
    names.set(id, name);
  }
  return [
    '// @ts-nocheck',
    ...[...imports].map(([path, list]) => `import { ${[...list].sort().join(', ')} } from '${path}';`),
    '',
    ...comments.map((line) => `// ${line}`),
    test.replaceAll(placeholders, (_, id: string) => names.get(id) ?? ''),
    '',
  ].join('\n');
}
