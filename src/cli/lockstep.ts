/** The entry of the command line. Exit codes: 0 for success, 1 for a failed command, 2 for a usage error. */
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { Command, CommanderError, Option } from 'commander';
import { CourseError } from '../domain/course-error.ts';
import { commands, type CommandOptions, type CommandSpec, type CommandTable } from './commands.ts';

const { version } = createRequire(import.meta.url)('../../package.json') as { version: string };

const program = new Command('lockstep')
  .description('Build, check and grade a Lockstep course.')
  .version(version, '--version', 'print the version of Lockstep')
  .option('--course <folder>', 'the course (default: LOCKSTEP_COURSE, or the nearest course folder)')
  .configureHelp({ showGlobalOptions: true })
  .showHelpAfterError()
  .exitOverride()
  // `loaders/root.ts` reads the variable when it is first imported, and child processes inherit it.
  .on('option:course', (folder: string) => {
    if (folder !== '') process.env['LOCKSTEP_COURSE'] = resolve(folder);
  });
addCommands(program, commands);

try {
  if (process.argv.length > 2)
    await program.parseAsync(commandFirst(process.argv.slice(2)), { from: 'user' });
  else program.outputHelp();
} catch (error) {
  if (!(error instanceof CommanderError)) throw error;
  process.exitCode = error.exitCode === 0 ? 0 : 2;
}

/** Scripts may put options before a group's command, as in `kata --json check`. Commander needs them after it. */
function commandFirst(args: string[]): string[] {
  const [name = '', ...words] = args;
  const group = program.commands.find((command) => command.name() === name);
  if (!group || !words[0]?.startsWith('-')) return args;
  const options = [program, group, ...group.commands].flatMap((command) => command.options);
  const index = words.findIndex(
    (word, at) =>
      group.commands.some((command) => command.name() === word) &&
      !options.some(({ long, required }) => required && long === words[at - 1]),
  );
  return index < 0 ? args : [name, ...words.splice(index, 1), ...words];
}

function addCommands(parent: Command, table: CommandTable): void {
  for (const [name, spec] of Object.entries(table)) {
    const command = parent.command(name).description(spec.description);
    for (const { flags, description, required = false } of spec.options ?? []) {
      command.addOption(new Option(flags, description).makeOptionMandatory(required));
    }
    if ('commands' in spec) addCommands(command, spec.commands);
    else {
      if (spec.arguments !== undefined) command.arguments(spec.arguments);
      command.action(() => run(spec, command.args, command.optsWithGlobals()));
    }
  }
}

/** Prints a mistake in the course or a file system error as a message. Anything else is a bug and keeps its stack. */
async function run(spec: CommandSpec, args: string[], options: CommandOptions): Promise<void> {
  try {
    const result = await spec.run(args, options);
    if (typeof result === 'string') console.log(result);
    else if (!result) process.exitCode = 1;
  } catch (error) {
    if (!(error instanceof CourseError || isFileSystemError(error))) throw error;
    if (options.json) console.log(JSON.stringify({ ok: false, error: error.message }));
    else console.error(error.message);
    process.exitCode = 1;
  }
}

/** Errors that the user can fix: a file where a folder should be, a CSV file that Excel has locked, a full disk. */
function isFileSystemError(error: unknown): error is Error {
  return (
    error instanceof Error &&
    'code' in error &&
    /^E(ACCES|BUSY|EXIST|NOSPC|NOTDIR|PERM|ROFS)$/.test(String(error.code))
  );
}
