/**
 * Whether a line that `tellTrace` wrote, as it is or trimmed, says that a node has become another: messages come by the
 * hundred, and it is these few that decide.
 */
export const isKeyLine = (line: string): boolean => /^ *\d+ ms {2}\S+ (?:changes:|crashes|throws)/.test(line);
