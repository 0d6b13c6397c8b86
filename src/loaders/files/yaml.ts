import { LineCounter, parseDocument, type YAMLError } from 'yaml';

/** What a text says as data; or what is wrong in it: `line 3: …`. */
export interface ReadData {
  raw?: unknown;
  faults: string[];
}

/** Reads YAML as people type it. `above` is the number of lines that stand before `text` in its file. */
export function readYaml(text: string, above = 0): ReadData {
  const lineCounter = new LineCounter();
  const document = parseDocument(text, { lineCounter, prettyErrors: false });
  const lines = text.split('\n');
  const describe = (error: YAMLError): string => {
    const { line } = lineCounter.linePos(error.pos[0]);
    return `line ${String(line + above)}: ${cure(error, lines[line - 1] ?? '')}`;
  };
  // The first says it: what follows are its consequences.
  const [error] = document.errors;
  if (error) return { faults: [describe(error)] };
  try {
    return { raw: document.toJS() as unknown, faults: [] };
  } catch (thrown) {
    const line = lines.findIndex((one) => /(?::|^\s*-) +\*/.test(one));
    if (!(thrown instanceof ReferenceError) || line < 0) throw thrown;
    return { faults: [`line ${String(line + 1 + above)}: ${quote(lines[line] ?? '')}`] };
  }
}

function cure({ code, message }: YAMLError, line: string): string {
  if (line.includes('\u00a0')) return `\`${line.trim()}\` has a space from a web page: type its spaces again`;
  if (code === 'TAB_AS_INDENT') return `\`${line.trim()}\` stands after a tab: indent it with spaces`;
  const unquoted = ['BLOCK_AS_IMPLICIT_KEY', 'BLOCK_IN_FLOW', 'BAD_SCALAR_START'].includes(code);
  return unquoted ? quote(line) : message.replace(/"(?=quote)/, '`"` ');
}

/** A colon, or a mark at the beginning, means something to YAML: the text that has one is put in quotes. */
function quote(line: string): string {
  const [, key = '', text = ''] = /^\s*((?:- +)?(?:[\w-]+: +)?)(.*)$/.exec(line) ?? [];
  return `\`${line.trim()}\` needs quotes: write \`${key}'${text.replaceAll("'", "''")}'\``;
}
