/** The writer's command line: `npm run lessons -- <command>`. */
import { parseArgs } from 'node:util';
import { contentDir, readOutline, readPlan } from '../loaders/course-files.ts';
import { readDesigns } from '../loaders/design-files.ts';
import { readLessons } from '../loaders/lessons/lesson-files.ts';
import { placeLessons } from '../domain/places.ts';
import { runCommand } from './command.ts';
import { printQuoted, printReport } from '../checks/course/report/print.ts';
import { report } from '../checks/course/report/report.ts';

const usage = `npm run lessons -- report [--json]          what is planned and written: sections, words, snippets, quizzes, widgets
npm run lessons -- numbers [--json]         the numbers that lessons quote from the lab, each measured again
npm run lessons -- index <file…>            keep which runs of words the documents in these files have
npm run lessons -- begin <part>/<lesson>    make the file of a lesson, with its front matter

  --json    one document for machines on standard output, and nothing else`;

const options = {
  json: { type: 'boolean', default: false },
  help: { type: 'boolean', default: false },
} as const;

await runCommand(usage, async (args) => {
  const { values, positionals } = parseArgs({ args, options, allowPositionals: true });
  const [command, id, ...rest] = positionals;
  if (values.help) console.log(usage);
  else if (command === 'report' && id === undefined) return tellReport(values.json);
  else if (command === 'numbers' && id === undefined) return tellNumbers(values.json);
  else if (command === 'index' && id !== undefined) {
    const { writeIndex } = await import('../checks/course/report/write-index.ts');
    console.log(await writeIndex([id, ...rest]));
  } else if (command === 'begin' && id !== undefined && rest.length === 0) {
    const { begin } = await import('./new-lesson.ts');
    console.log(await begin(contentDir, id));
  } else return undefined;
  return true;
});

/** Resolves to whether every required section has its place. */
async function tellReport(json: boolean): Promise<boolean> {
  const parts = await readPlan();
  const found = report(parts, placeLessons(parts, await readLessons()), await readOutline());
  console.log(json ? JSON.stringify(found, null, 2) : printReport(found));
  return found.ok;
}

/** Resolves to whether the lab measures all that lessons quote from it. */
async function tellNumbers(json: boolean): Promise<boolean> {
  const { checkQuoted } = await import('../loaders/lessons/quoted-numbers.ts');
  const quoted = checkQuoted(await readLessons(), await readDesigns());
  console.log(json ? JSON.stringify(quoted, null, 2) : printQuoted(quoted));
  return quoted.every(({ problem }) => problem === undefined);
}
