/** The types and options that the definitions of several commands use. */
import { option, type CommandSpec, type CommandTable } from '../../local/command-line.ts';
import type { CommandOptions } from '../command-options.ts';

export type CliCommand = CommandSpec<CommandOptions>;
export type CliCommands = CommandTable<CommandOptions>;

export const langOption = option('--lang <language>', 'typescript (the default), python or go');
export const katasOption = option(
  '--katas <folder>',
  'the folder of the katas (default: katas/ in the course)',
);

export async function katasFolder({ katas }: CommandOptions): Promise<string> {
  const { realPath } = await import('../../loaders/root.ts');
  return realPath(katas ?? (await import('../../loaders/katas/katas.ts')).katasDir);
}
