import { CourseError } from '../domain/course-error.ts';

/**
 * Runs a command line and sets the process's exit code: 0 if all is well, 1 if not, 2 if the command is not
 * understood. `command` says which by `true`, `false` and `undefined`; in the last case `usage` is shown.
 */
export async function runCommand(
  usage: string,
  command: (args: string[]) => Promise<boolean | undefined>,
): Promise<void> {
  const args = process.argv.slice(2);
  const misused = (message: string): number => {
    console.error(`${message}\n\n${usage}`);
    return 2;
  };
  try {
    const well = await command(args);
    process.exitCode = well === undefined ? misused(misuse(args, usage)) : well ? 0 : 1;
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code?.startsWith('ERR_PARSE_ARGS')) process.exitCode = misused(message);
    else process.exitCode = tell(error, args.includes('--json'));
  }
}

function misuse(args: readonly string[], usage: string): string {
  const [name = ''] = args;
  return usage.includes(` -- ${name} <`) && args.length === 1
    ? `\`${name}\` needs an argument.`
    : `\`${args.join(' ')}\` is not a command.`;
}

/** A mistake of the author's, or a path that the system refuses, is told in its own words; anything else is a bug, and keeps its stack. */
function tell(error: unknown, json: boolean): number {
  if (!(error instanceof CourseError || isRefusedPath(error))) throw error;
  if (json) console.log(JSON.stringify({ ok: false, error: error.message }));
  else console.error(error.message);
  return 1;
}

/** A folder that is a file, a table that Excel holds open, a full disk. */
const isRefusedPath = (error: unknown): error is Error =>
  error instanceof Error &&
  'code' in error &&
  /^E(ACCES|BUSY|EXIST|NOSPC|NOTDIR|PERM|ROFS)$/.test(String(error.code));
