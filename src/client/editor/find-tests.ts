/** A test as it is written: `line` counts from 1; `name` joins its titles, from the outermost `describe` inwards. */
export interface TestLocation {
  line: number;
  name: string;
}

const testCall = /^( *)(describe|it|test)(?:\.only)?\( *(['"`])((?:(?!\3)[^\\$])+)\3/;

/**
 * The tests of a file whose titles stand in it word by word. What is indented further than a `describe` is in it.
 * Of tests with one name, the second ends in ` #2`, as in reports.
 */
export function findTests(text: string): TestLocation[] {
  const around: { indent: number; title: string }[] = [];
  const times = new Map<string, number>();
  return text.split('\n').flatMap((source, index) => {
    const [, { length: indent } = '', kind, , title = ''] = testCall.exec(source) ?? [];
    if (kind === undefined) return [];
    while ((around.at(-1)?.indent ?? -1) >= indent) around.pop();
    if (kind === 'describe') {
      around.push({ indent, title });
      return [];
    }
    const name = [...around.map((each) => each.title), title].join(' › ');
    const count = (times.get(name) ?? 0) + 1;
    times.set(name, count);
    return [{ line: index + 1, name: count === 1 ? name : `${name} #${String(count)}` }];
  });
}
