/**
 * Finds the line of a syntax error for parsers that do not report one, such as `eval` in browsers. A parser
 * reports its first error, so a binary search finds the shortest prefix that fails with the same message.
 */
export function findErrorLine(source: string, message: string, parse: (source: string) => unknown): number {
  const lines = source.split('\n');
  // An undeclared private name is only reported at the end of its class.
  const privateName = /#[\w$]+/.exec(message)?.[0];
  const use = lines.findIndex((line) => line.match(/#[\w$]+/g)?.some((name) => name === privateName));
  if (use >= 0) return use + 1;

  const failsWithSameMessage = (text: string): boolean => {
    try {
      parse(text);
      return false;
    } catch (error) {
      return (error as Error).message === message;
    }
  };
  let low = 1;
  let high = lines.length;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    const prefix = lines.slice(0, middle).join('\n');
    // Truncation also causes an error, possibly with the same message, but that one changes with what
    // follows.
    if (failsWithSameMessage(prefix) && failsWithSameMessage(`${prefix}\n*/`)) high = middle;
    else low = middle + 1;
  }
  return low;
}
