import { deferredsOf, maxScriptSteps, placeholders, settling, timeOf } from './recording.ts';
import type { Callback, TestRecording, TestStep } from './recording.ts';

const refsIn = (code: string | undefined): string[] => code?.match(placeholders) ?? [];

/** A step that cannot be written as code still affects its objects, so a script about them must not leave it out. */
const refsOf = ({ code, objects = [] }: TestStep): string[] => [code, ...objects].flatMap(refsIn);

/** A comment that names the calls which a callback made and its stand-in does not. */
function omissionNote({ ref, nestedCalls, readTime }: Callback): string[] {
  if (readTime || nestedCalls.size === 0) return [];
  const names = [...nestedCalls].join(', ');
  return [`In the hidden test, ${ref} also calls ${names}. This copy leaves those calls out.`];
}

/** The steps that share an object with `ending`, directly or through other steps, and all that they mention. */
function relevantSteps(
  recording: TestRecording,
  steps: readonly TestStep[],
  ending: string,
): [TestStep[], Set<string>] {
  const owners = recording.callbacks.filter((callback) => ending.includes(deferredsOf(callback)));
  const mentioned = new Set(refsIn(ending));
  // Steps that merely use the same callback are unrelated, unless the ending is about that callback's calls.
  const spies = new Set([
    ...refsIn(ending).filter((ref) => ending.includes(recording.syntax.callsOf(ref))),
    ...owners.map(({ ref }) => ref),
  ]);
  const isShared = (ref: string): boolean =>
    spies.has(ref) || (/^.(step|pending) /.test(ref) && mentioned.has(ref));
  const chosen = new Set<TestStep>();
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

/**
 * The body of a test: those of the first `count` steps that matter to `ending`, and then `ending`. Undefined
 * if one of them cannot be written as code.
 */
export function scriptOf(recording: TestRecording, count: number, ending: string): string | undefined {
  const { syntax } = recording;
  const [steps, mentioned] = relevantSteps(recording, recording.steps.slice(0, count), ending);
  const callbacks = recording.callbacks.filter(({ ref }) => mentioned.has(ref));
  const definitions = callbacks.map((callback) => syntax.callback(recording, callback, ending));
  const codes = [...definitions, ...steps.map(({ code }) => code), ending];
  if (codes.includes(undefined)) return undefined;
  const referenced = new Set(codes.flatMap(refsIn));
  const times = new Map<Callback, unknown>();
  const setClocks = (step: TestStep | undefined): string[] =>
    [...(step?.times ?? [])].flatMap(([clock, time]) => {
      if (!callbacks.includes(clock) || Object.is(times.get(clock), time)) return [];
      times.set(clock, time);
      return [syntax.statement(`${timeOf(clock.ref)} = ${recording.codeOf(time) ?? ''}`)];
    });
  const statements = steps.flatMap((step) => [
    ...setClocks(step),
    syntax.step(step, referenced.has(step.ref)),
  ]);
  const lines = syntax.withLoops?.(statements) ?? statements;
  if (lines.length > maxScriptSteps) return undefined;
  const notes = callbacks.flatMap(omissionNote).map(syntax.comment);
  return [...notes, ...definitions, ...lines, ...setClocks(recording.steps[count]), ending].join('\n');
}

/** A whole test file: the body's placeholders get names, and its imports are declared. */
export function fileOf(recording: TestRecording, comments: readonly string[], test: string): string {
  const { syntax } = recording;
  const imports = new Map<string, Set<string>>();
  const names = new Map<string, string>();
  const ids = [...test.matchAll(placeholders)].map(([, id = '']) => id);
  for (const id of ids) {
    const [kind, name = '', path = ''] = id.split(' ');
    if (kind !== 'import') continue;
    imports.set(path, (imports.get(path) ?? new Set<string>()).add(name));
    names.set(id, name);
  }
  const taken = new Set([...syntax.reserved.split(' '), ...names.values()]);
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
    let name = syntax.variable(base);
    for (let n = 2; taken.has(name); n++) name = syntax.variable(`${base}${String(n)}`);
    taken.add(name);
    names.set(id, name);
  }
  const named = test.replaceAll(placeholders, (_, id: string) => names.get(id) ?? '');
  return [...syntax.header(imports), '', ...comments.map(syntax.comment), named, ''].join('\n');
}
