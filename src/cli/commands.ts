/**
 * The table of commands. Each command imports its code when it runs: `--help` stays instant, and `--course` takes effect
 * before `loaders/root.ts` locates the course. Do not import a loader statically here.
 */
import type * as commandLine from '../local/command-line.ts';
import { option, type OptionSpec } from '../local/command-line.ts';
import { folderCommands } from '../local/commands.ts';
import type { CommandOptions } from './command-options.ts';

type CommandSpec = commandLine.CommandSpec<CommandOptions>;
type CommandTable = commandLine.CommandTable<CommandOptions>;

const jsonOption = option('--json', 'print one JSON document and nothing else');
const jsonLinesOption = option('--json', 'print one line of JSON per submission and nothing else');
const langOption = option('--lang <language>', 'typescript (the default), python or go');
const katasOption = option('--katas <folder>', 'the folder of the katas (default: katas/ in the course)');

async function katasFolder({ katas }: CommandOptions): Promise<string> {
  const { realPath } = await import('../loaders/root.ts');
  return realPath(katas ?? (await import('../loaders/katas/katas.ts')).katasDir);
}

/** A command that Astro runs. Its options are Astro's own and are passed on. */
const siteCommand = (name: string, description: string, options: OptionSpec[]): CommandSpec => ({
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
  run: async (args, parsed) => (await import('./site-command.ts')).runAstro(name, args, parsed),
});

const outDirOption = option('--out-dir, --outDir <folder>', 'the folder of the built site (default: dist/)');

const serverCommand = (name: string, description: string, options: OptionSpec[]): CommandSpec => ({
  ...siteCommand(name, description, [
    option('--port <number>', 'the port to listen on (default: 4321)'),
    option('--host [address]', 'listen on this address, or on all addresses'),
    option('--open [path]', 'open the site in a browser'),
    option(
      '--allowedHosts, --allowed-hosts [hosts]',
      'accept requests for these comma-separated host names, or for any',
    ),
    option('--background', 'run in the background; manage it with the actions stop, status and logs'),
    option('-f, --follow', 'with logs: keep printing new lines'),
    option('--ignoreLock, --ignore-lock', 'start even if another server is running for this course'),
    option('--force', 'replace a running server; dev also clears the content cache'),
    ...options,
  ]),
  arguments: '[action]',
});

const checkCourse: CommandSpec = {
  description: 'find mistakes in the course without building it',
  options: [jsonOption],
  run: async (_, { json = false }) => (await import('./course-command.ts')).checkCourseCommand(json),
};

const studentOptions = [
  option('--roster <csv>', 'the class list: Canvas’s gradebook, Moodle’s grading worksheet or a plain list'),
  option('--groups <csv>', 'the students’ teams, if the roster does not have them: Canvas’s group set'),
  option('--attempt <which>', 'the attempt that counts: latest (the default) or best'),
];

const creditOptions = [
  option('--partial', 'override content/scoring.yaml: share a stage’s points among its tests'),
  option('--weights <core:edge>', 'the weights of core and edge tests (default: 2:1); implies --partial'),
  option('--reveal-private', 'show students the titles and failures of private tests'),
];

const resultOptions = [
  ...creditOptions,
  option('--column <assignment>', 'the title or ID of the assignment in Canvas’s gradebook'),
  option('--overwrite', 'let the import replace grades that were changed in the LMS'),
  option('--separator <name>', 'comma, semicolon or tab, for grades.csv (default: by the locale)'),
];

const gradeOptions = [
  option('--kata <slug>', 'grade only this kata; required where file names match several katas'),
  option('--challenge <slug>', 'grade only this challenge; required for design files that do not name one'),
  option('--out <folder>', 'write the reports and the LMS’s files here, and resume from here if interrupted'),
  ...studentOptions,
  ...resultOptions,
  option('--no-partial', 'drop the --partial or --weights that the --out folder remembers'),
  option('--jobs <number>', 'how many submissions to grade concurrently (default: one per core)'),
  option('--points', 'print points instead of stages'),
  option('--shard <i/n>', 'grade only shard i of n; `kata merge` combines the shards'),
  option('--run-programs', 'also run submissions in other languages, with your rights: use a container'),
  jsonLinesOption,
];

const grade: CommandSpec = {
  description:
    'grade a class: an LMS’s download, exports, source files, design files, or folders and zips of these',
  arguments: '<path...>',
  options: gradeOptions,
  run: async (paths, options) =>
    (await import('./grade-command.ts')).gradeCommand(await katasFolder(options), paths, options),
};

const kataCommands: CommandTable = {
  check: {
    description: 'verify katas against their starter, solution and impostors (default: your own katas)',
    arguments: '[slug...]',
    options: [
      option('--quick', 'run each impostor only against the test that it names'),
      option('--smoke', 'only check that the solution passes and the starter fails'),
      jsonOption,
    ],
    run: async (slugs, options) =>
      (await import('./check-command.ts')).checkCommand(await katasFolder(options), slugs, options),
  },
  mutate: {
    description: 'measure the mutation score of the hidden suites (default: your own katas)',
    arguments: '[slug...]',
    run: async (slugs, options) =>
      (await import('./mutate-command.ts')).mutateCommand(await katasFolder(options), slugs),
  },
  grade,
  merge: {
    description: 'combine the results of a class that was graded with --shard',
    arguments: '<folder...>',
    options: [
      { ...option('--out <folder>', 'write the combined reports here (required)'), required: true },
      option('--kata <slug>', 'the kata that the options are for (default: those that were graded last)'),
      ...studentOptions,
      ...resultOptions,
      jsonLinesOption,
    ],
    run: async (folders, options) =>
      (await import('./merge-command.ts')).mergeCommand(await katasFolder(options), folders, options),
  },
  withdraw: {
    description: 'take back a download that was graded by mistake, or one student’s attempt in it',
    arguments: '<path...>',
    options: [
      { ...option('--out <folder>', 'the folder that it was graded into (required)'), required: true },
      option('--kata <slug>', 'withdraw it only from this kata'),
      ...studentOptions,
      ...resultOptions,
      jsonLinesOption,
    ],
    run: async (paths, options) =>
      (await import('./withdraw-command.ts')).withdrawCommand(await katasFolder(options), paths, options),
  },
  show: {
    description: 'list the impostors of a kata, or show how one differs from the solution',
    arguments: '<slug> [impostor]',
    options: [option('--whole', 'print all of the impostor’s code instead of a diff')],
    run: async ([slug = '', impostor], options) =>
      (await import('./show-command.ts')).showImpostors(
        await katasFolder(options),
        slug,
        impostor,
        options.whole,
      ),
  },
  new: {
    description: 'create the smallest kata that passes `check`',
    arguments: '<slug>',
    run: async ([slug = ''], options) =>
      (await import('./new-kata.ts')).newKata(await katasFolder(options), slug),
  },
  import: {
    description: 'create draft katas from an exercise with Vitest or Jest tests, or from a folder of them',
    arguments: '<folder>',
    run: async ([folder = ''], options) =>
      (await import('./import/import-command.ts')).importCommand(await katasFolder(options), folder),
  },
  schema: {
    description: 'write the JSON Schemas that editors use for the course’s files',
    run: async (_, options) => (await import('./schema-command.ts')).writeSchemas(await katasFolder(options)),
  },
};

const challengeCommands: CommandTable = {
  check: {
    description: 'verify challenges against their start, references and impostors (default: your own)',
    arguments: '[slug...]',
    options: [
      option('--quick', 'run the references on one seed instead of five'),
      option('--skip-mutants', 'try no mutants of the references, which take minutes'),
      option('--strict', 'treat warnings as failures'),
      jsonOption,
    ],
    run: async (slugs, options) =>
      (await import('./challenge/check-command.ts')).checkCommand(slugs, options),
  },
  judge: {
    description: 'print the verdict on a design: `start`, a reference, an impostor, a mutant or a JSON file',
    arguments: '<slug> [design]',
    options: [
      option('--scenario <id>', 'run only this scenario; `normal` is the normal load'),
      option('--seed <number>', 'the seed (default: 1, which submissions use)'),
      jsonOption,
    ],
    run: async ([slug = '', design = 'start'], options) =>
      (await import('./challenge/judge-command.ts')).judgeCommand(slug, design, options),
  },
  search: {
    description: 'search for the cheapest design that passes, from the references or from the given design',
    arguments: '<slug> [design]',
    options: [option('--runs <number>', 'the maximum number of simulations (default: 100)'), jsonOption],
    run: async ([slug = '', design], options) =>
      (await import('./challenge/search-command.ts')).searchCommand(slug, design, options),
  },
  new: {
    description: 'create a small, complete challenge to start from',
    arguments: '<slug>',
    options: [
      option('--handlers', 'one in which the learner also writes tables and handlers'),
      option('--review', 'a pull request that the learner breaks and then fixes'),
      option('--incident', 'a failure that the learner diagnoses and then repairs'),
    ],
    run: async ([slug = ''], options) =>
      (await import('./challenge/new-challenge.ts')).newChallenge(slug, options),
  },
};

const lessonsCommands: CommandTable = {
  report: {
    description: 'report what is planned and written: sections, words, snippets, quizzes and widgets',
    options: [jsonOption],
    run: async (_, { json = false }) => (await import('./lessons-command.ts')).reportCommand(json),
  },
  numbers: {
    description: 'check the numbers that lessons quote from the lab against the simulation',
    options: [jsonOption],
    run: async (_, { json = false }) => (await import('./lessons-command.ts')).numbersCommand(json),
  },
  index: {
    description: 'index source documents, so that tests can find passages that lessons copy from them',
    arguments: '<file...>',
    run: async (files) => (await import('./lessons-command.ts')).indexCommand(files),
  },
  begin: {
    description: 'create the file of a lesson, with its front matter',
    arguments: '<part/lesson>',
    run: async ([id = '']) => (await import('./new-lesson.ts')).newLesson(id),
  },
};

const courseCommands: CommandTable = {
  check: checkCourse,
  new: {
    description: 'create a small, complete course to start from',
    arguments: '<folder>',
    run: async ([folder = '']) => (await import('./new-course.ts')).newCourse(folder),
  },
  list: {
    description: 'print the names of the built-in lessons, katas, challenges, parts and tracks',
    run: async () => (await import('./include-commands.ts')).listCommand(),
  },
  add: {
    description: 'include built-in material by name, or assign any exercise, also your own',
    arguments: '<name...>',
    options: [
      option(
        '--assignment <state>',
        'assign the exercises: open withholds their solutions, released shows them',
      ),
      option(
        '--scoring <scoring>',
        'with --assignment: all-or-nothing, or the weights core:edge, such as 1:0',
      ),
    ],
    run: async (names, { assignment, scoring }) =>
      (await import('./include-commands.ts')).addCommand(names, assignment, scoring),
  },
  copy: {
    description: 'copy a built-in lesson, kata or challenge into the course, to edit it',
    arguments: '<name...>',
    run: async (names) => (await import('./include-commands.ts')).copyCommand(names),
  },
};

const start: CommandSpec = {
  description: 'create a folder in which to solve a kata with your own editor',
  arguments: '<kata> [folder]',
  options: [langOption, katasOption],
  run: async ([slug = '', folder = slug], { lang = 'typescript', ...options }) =>
    (await import('./folder-commands.ts')).startCommand(await katasFolder(options), slug, folder, lang),
};

const autograderCommands: CommandTable = {
  gradescope: {
    description: 'write the zip of a Gradescope autograder for one kata or challenge',
    options: [
      option('--kata <slug>', 'the kata'),
      option('--challenge <slug>', 'the challenge'),
      option('--out <file>', 'the zip (default: <slug>-autograder.zip)'),
      ...creditOptions,
    ],
    run: async (_, options) =>
      (await import('./autograder-command.ts')).gradescopeCommand(await katasFolder(options), options),
  },
  classroom: {
    description: 'create a kata’s starter repository, with a GitHub Actions workflow',
    options: [
      { ...option('--kata <slug>', 'the kata (required)'), required: true },
      option('--out <folder>', 'the folder to create (default: the slug)'),
      langOption,
    ],
    run: async (_, options) =>
      (await import('./autograder-command.ts')).classroomCommand(await katasFolder(options), options),
  },
};

export const commands: CommandTable = {
  start,
  ...folderCommands(async (path) => (await import('./folder-commands.ts')).openFolder(path)),
  dev: serverCommand('dev', 'serve the course and reload it when files change', []),
  build: siteCommand('build', 'build the static site, unless it is up to date', [
    outDirOption,
    option('--dev-output, --devOutput', 'build with debugging information, as dev does'),
    option('--force', 'build even if the site is up to date'),
  ]),
  preview: serverCommand('preview', 'serve the built site', [outDirOption]),
  check: checkCourse,
  grade: { ...grade, options: [...gradeOptions, katasOption] },
  autograder: {
    description: 'grade on Gradescope or in a student’s GitHub repository',
    options: [katasOption],
    commands: autograderCommands,
  },
  kata: { description: 'create, verify and grade katas', options: [katasOption], commands: kataCommands },
  challenge: { description: 'create and verify design challenges', commands: challengeCommands },
  lessons: { description: 'create lessons and report on them', commands: lessonsCommands },
  course: {
    description: 'create or check a course, and include built-in material',
    commands: courseCommands,
  },
};
