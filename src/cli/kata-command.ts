/** The instructor's command line: `npm run kata -- <command>`. */
import { parseArgs } from 'node:util';
import { katasDir } from '../loaders/katas/katas.ts';
import { realPath } from '../loaders/root.ts';
import { runCommand } from './command.ts';

const usage = `npm run kata -- check [slug…] [--json]   prove katas, all if none is named
npm run kata -- mutate [slug…]           measure how strong the hidden suites are
npm run kata -- grade <path…>            grade a class: exports, folders of files, zips, or folders of these
npm run kata -- merge <folder…>          join the parts of a class that was graded with --shard
npm run kata -- show <slug> [impostor]   how a known-wrong solution differs from the right one
npm run kata -- new <slug>               make a small kata that holds, to start from
npm run kata -- import <folder>          make a draft from an exercise with Vitest or Jest tests
npm run kata -- schema                   write the JSON Schemas of a kata’s files

  --json            for machines, on standard output: one document, or of \`grade\` a line for each submission
  --quick           of \`check\`: each impostor meets only the test that it names
  --kata <slug>     of \`grade\`: the kata that is meant, where files do not tell or exports hold several
  --out <folder>    of \`grade\` and \`merge\`: where to write tables and pages, and go on after an interruption
  --points          of \`grade\`: count points instead of stages
  --shard <i/n>     of \`grade\`: only this part of the class; \`merge\` joins the parts
  --whole           of an impostor to show: all of its code
  --katas <folder>  where the katas are, if not in katas/`;

const options = {
  json: { type: 'boolean', default: false },
  kata: { type: 'string' },
  out: { type: 'string' },
  points: { type: 'boolean', default: false },
  quick: { type: 'boolean', default: false },
  shard: { type: 'string' },
  whole: { type: 'boolean', default: false },
  katas: { type: 'string', default: katasDir },
  help: { type: 'boolean', default: false },
} as const;

await runCommand(usage, async (args) => {
  const { values, positionals } = parseArgs({ args, options, allowPositionals: true });
  const [command, ...names] = positionals;
  const katas = realPath(values.katas);
  if (values.help) console.log(usage);
  // Each command loads its own tools: a compiler takes a while.
  else if (command === 'check') {
    const { check } = await import('./check-command.ts');
    return check(katas, names, values);
  } else if (command === 'mutate') {
    const { mutate } = await import('../checks/kata/mutate/mutate.ts');
    return mutate(katas, names, console.log);
  } else if (command === 'grade' && names.length > 0) {
    const { gradeCommand } = await import('./grade-command.ts');
    return gradeCommand(katas, names, values);
  } else if (command === 'merge' && names.length > 0 && values.out !== undefined) {
    const { mergeCommand } = await import('./merge-command.ts');
    return mergeCommand(katas, names, values.out, values.json);
  } else if (command === 'show' && names[0] !== undefined && names.length <= 2) {
    const { show } = await import('./show.ts');
    console.log(await show(katas, names[0], names[1], values.whole));
  } else if (command === 'new' && names.length === 1) {
    const { newKata } = await import('./new-kata.ts');
    console.log(await newKata(katas, names[0] as string));
  } else if (command === 'import' && names.length === 1) {
    const { importKata } = await import('./import/import-kata.ts');
    console.log(await importKata(katas, names[0] as string));
  } else if (command === 'schema' && names.length === 0) {
    const { writeSchemas } = await import('./schema.ts');
    console.log((await writeSchemas(katas)).join('\n'));
  } else return undefined;
  return true;
});
