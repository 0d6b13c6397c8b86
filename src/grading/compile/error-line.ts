/**
 * The line at which `parse` rejects `source`, for parsers that do not tell: `eval` in browsers never does. A parser
 * reports the first error that it meets, so this is the last line of the shortest prefix that fails with the same message.
 */
export function findErrorLine(source: string, message: string, parse: (source: string) => unknown): number {
  const lines = source.split('\n');
  // An undeclared private name is only noticed where its class ends.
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
  let [low, high] = [1, lines.length];
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    const prefix = lines.slice(0, middle).join('\n');
    // The cut causes an error too, maybe with the same message; but that one depends on what follows.
    if (failsWithSameMessage(prefix) && failsWithSameMessage(`${prefix}\n*/`)) high = middle;
    else low = middle + 1;
  }
  return low;
}
