/** Lockstep's command line: `npx lockstep <command>`, and behind every `npm run`. */
import { resolve } from 'node:path';

const usage = `lockstep dev                  serve the course and follow your edits
lockstep build                write its site to dist/
lockstep preview              serve what was built
lockstep check                find mistakes in the course, in seconds
lockstep grade <path…>        grade a class
lockstep kata <command>       make and prove katas
lockstep lessons <command>    what is planned and written
lockstep course <command>     make a course

  --course <folder>    the course, if it is not the one around you; LOCKSTEP_COURSE says the same`;

/** Where each command is, and what stands before its own words. */
const commands: Record<string, [module: string, ...before: string[]]> = {
  kata: ['./kata-command.ts'],
  grade: ['./kata-command.ts', 'grade'],
  lessons: ['./lessons-command.ts'],
  course: ['./course-command.ts'],
  check: ['./course-command.ts', 'check'],
  dev: ['./site-command.ts', 'dev'],
  build: ['./site-command.ts', 'build'],
  preview: ['./site-command.ts', 'preview'],
};

const [name = '', ...words] = takeCourse(process.argv.slice(2));
const command = commands[name];
if (command) {
  const [module, ...before] = command;
  process.argv.splice(2, Infinity, ...before, ...words);
  await import(module);
} else {
  const isAsked = ['', 'help', '--help'].includes(name);
  console.log(isAsked ? usage : `\`${name}\` is not a command.\n\n${usage}`);
  process.exitCode = isAsked ? 0 : 2;
}

/** Takes `--course` out of `args`: who reads files asks the environment where the course is (`build/root.ts`). */
function takeCourse(args: string[]): string[] {
  const at = args.findIndex((arg) => /^--course(?:=|$)/.test(arg));
  if (at < 0) return args;
  const [, inside] = args[at]?.split(/=(.*)/s) ?? [];
  const folder = inside ?? args[at + 1];
  if (folder) process.env['LOCKSTEP_COURSE'] = resolve(folder);
  return args.toSpliced(at, inside === undefined ? 2 : 1);
}
