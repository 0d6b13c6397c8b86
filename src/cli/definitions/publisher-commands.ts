import { option, type OptionSpec } from '../../shared/node/command-line.ts';
import type { CliCommand, CliCommands } from './shared.ts';

/** A command that Astro runs. Its options are passed on to Astro. */
const siteCommand = (name: string, description: string, options: OptionSpec[]): CliCommand => ({
  description,
  options: [
    ...options,
    option('--site <url>', 'the public URL of the site'),
    option('--base <path>', 'the path under which the site is served'),
    option('--mode <mode>', 'Vite’s mode, which selects the .env files'),
    option('--verbose', 'print Astro’s full log'),
    option('--silent', 'turn off Astro’s log'),
    option('--json', 'print Astro’s log as JSON'),
  ],
  run: async (args, parsed) => (await import('../site-command.ts')).runAstro(name, args, parsed),
});

const outOption = option(
  '--out <folder>',
  'the folder of the built site, relative to the course (default: dist/)',
);

const serverCommand = (name: string, description: string, options: OptionSpec[]): CliCommand => ({
  ...siteCommand(name, description, [
    option('--port <number>', 'the port to listen on (default: 4321)'),
    option(
      '--host [address]',
      'listen on this address, or on all addresses, and serve only a built and checked site',
    ),
    option('--open [path]', 'open the site in a browser'),
    option(
      '--allowed-hosts [hosts]',
      'accept requests for these comma-separated host names, or for any, and serve as with --host',
    ),
    option('--background', 'run in the background; manage it with the actions stop, status and logs'),
    option('-f, --follow', 'with logs: keep printing new lines'),
    option('--ignore-lock', 'start even if another server is running for this course'),
    option('--force', 'replace a running server; dev also clears the content cache'),
    ...options,
  ]),
  arguments: '[action]',
});

export const publisherCommands: CliCommands = {
  dev: serverCommand('dev', 'serve the course and reload it when files change', []),
  build: siteCommand('build', 'build the static site, unless it is up to date', [
    outOption,
    option('--dev-output', 'build with debugging information, as dev does'),
    option('--force', 'build even if the site is up to date'),
  ]),
  preview: serverCommand('preview', 'serve the built site', [
    outOption,
    option('--build', 'also build it unless it is up to date, and show the progress until then'),
  ]),
};
