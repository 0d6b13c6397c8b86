/** The command line for a whole course: `npm run course -- <command>`. */
import { parseArgs } from 'node:util';
import { runCommand } from './command.ts';
import { printCheck } from '../checks/kata/print.ts';

const usage = `npm run course -- check [--json]    find what would stop a build, or shame a lesson, in seconds
npm run course -- new <folder>      make a small, complete course, to start from

  --json    one document for machines on standard output, and nothing else`;

const options = {
  json: { type: 'boolean', default: false },
  help: { type: 'boolean', default: false },
} as const;

await runCommand(usage, async (args) => {
  const { values, positionals } = parseArgs({ args, options, allowPositionals: true });
  const [command, folder, ...rest] = positionals;
  if (values.help) console.log(usage);
  else if (command === 'check' && folder === undefined) return check(values.json);
  else if (command === 'new' && folder !== undefined && rest.length === 0) {
    const { newCourse } = await import('./new-course.ts');
    console.log(await newCourse(folder));
  } else return undefined;
  return true;
});

/** Resolves to whether the course holds. */
async function check(json: boolean): Promise<boolean> {
  const { checkWholeCourse } = await import('../checks/course/check.ts');
  const checks = await checkWholeCourse((found) => (json ? undefined : console.log(printCheck(found))));
  const ok = checks.every(({ problems }) => problems.length === 0);
  if (json) console.log(JSON.stringify({ ok, checks }, null, 2));
  return ok;
}
