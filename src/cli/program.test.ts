import { afterEach, expect, test, vi } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };
import { aliases } from './aliases.ts';
import { commands } from './commands.ts';
import type { CliCommand, CliCommands } from './definitions/shared.ts';
import { runProgram } from './program.ts';
import template from './templates/course/package.json' with { type: 'json' };

/** Every command of release 1.2.0, with its flags. `x` stands for a value. Never remove any. */
const released: Record<string, string> = {
  'start x': '--lang=x --katas=x',
  test: '--stage=x --test=x --seed=x --samples --watch --debug=x --verbose --json',
  conform: '--json',
  run: '--port=x --nodes=x --fresh',
  dev: '--port=x --host=x --open=x --allowedHosts=x --allowed-hosts=x --background -f --follow --ignoreLock --ignore-lock --force --site=x --base=x --mode=x --verbose --silent --json',
  build:
    '--out-dir=x --outDir=x --dev-output --devOutput --force --site=x --base=x --mode=x --verbose --silent --json',
  preview:
    '--port=x --host=x --open=x --allowedHosts=x --allowed-hosts=x --background -f --follow --ignoreLock --ignore-lock --force --out-dir=x --outDir=x --site=x --base=x --mode=x --verbose --silent --json',
  check: '--json',
  'grade x':
    '--kata=x --challenge=x --out=x --roster=x --groups=x --attempt=x --partial --weights=x --reveal-private --column=x --overwrite --separator=x --jobs=x --points --shard=x --run-programs --json --katas=x',
  'autograder gradescope': '--katas=x --kata=x --challenge=x --out=x --partial --weights=x --reveal-private',
  'autograder classroom': '--katas=x --kata=x --out=x --lang=x',
  'kata check': '--katas=x --quick --smoke --json',
  'kata mutate': '--katas=x',
  'kata grade x':
    '--katas=x --kata=x --challenge=x --out=x --roster=x --groups=x --attempt=x --partial --weights=x --reveal-private --column=x --overwrite --separator=x --jobs=x --points --shard=x --run-programs --json',
  'kata merge x':
    '--katas=x --out=x --kata=x --roster=x --groups=x --attempt=x --partial --weights=x --reveal-private --column=x --overwrite --separator=x --json',
  'kata withdraw x':
    '--katas=x --out=x --kata=x --roster=x --groups=x --attempt=x --partial --weights=x --reveal-private --column=x --overwrite --separator=x --json',
  'kata show x': '--katas=x --whole',
  'kata new x': '--katas=x',
  'kata import x': '--katas=x',
  'kata schema': '--katas=x',
  'challenge check': '--quick --skip-mutants --strict --json',
  'challenge judge x': '--scenario=x --seed=x --json',
  'challenge search x': '--runs=x --json',
  'challenge new x': '--handlers --review --incident',
  'lessons report': '--json',
  'lessons numbers': '--json',
  'lessons index x': '',
  'lessons begin x': '',
  'course check': '--json',
  'course new x': '',
  'course list': '',
  'course add x': '--assignment=x',
  'course copy x': '',
};

const currentNames: Record<string, string> = {
  check: 'course check',
  'kata grade': 'grade',
  'kata merge': 'merge',
  'kata withdraw': 'withdraw',
  'kata schema': 'course schema',
  'lessons begin': 'lesson new',
  'lessons index': 'lesson index',
  'lessons numbers': 'lesson numbers',
  'lessons report': 'lesson report',
};

function leavesOf(table: CliCommands, prefix = ''): [name: string, spec: CliCommand][] {
  return Object.entries(table).flatMap(([name, spec]) =>
    'commands' in spec ? leavesOf(spec.commands, `${prefix}${name} `) : [[prefix + name, spec]],
  );
}

// Each command only reports its listed name and what it has received.
const onRun = vi.fn<(name: string, args: string[], options: object) => void>();
const listedNames = new Map(leavesOf(commands).map(([name, spec]) => [spec.run, name]));
const specs = [...leavesOf(commands), ...leavesOf(aliases)].map(([, spec]) => spec);
for (const spec of new Set(specs)) {
  const name = listedNames.get(spec.run) ?? 'no listed command';
  spec.run = (args, options) => {
    onRun(name, args, options);
    return Promise.resolve(true);
  };
}

afterEach(() => {
  vi.restoreAllMocks();
});

async function parse(line: string): Promise<unknown[] | undefined> {
  onRun.mockClear();
  await runProgram(line.trim().split(' '));
  return onRun.mock.lastCall;
}

async function helpOf(command: string): Promise<string> {
  const write = vi.spyOn(process.stdout, 'write').mockClear().mockReturnValue(true);
  await parse(`${command} --help`);
  return write.mock.calls.map(([text]) => text).join('');
}

test.each(Object.entries(released))('the released `%s` runs with all its flags', async (line, flags) => {
  const name = line.replace(/ x$/, '');
  const current = currentNames[name] ?? name;
  const received = await parse(`${line} ${flags}`);
  expect(received?.[0]).toBe(current);
  expect(received).toEqual(await parse(`${line.replace(name, current)} ${flags}`));
});

test.each([
  ['build --out-dir a --devOutput', ['build', [], { out: 'a', devOutput: true }]],
  ['preview --outDir a', ['preview', [], { out: 'a' }]],
  ['dev --allowedHosts --ignoreLock', ['dev', [], { allowedHosts: true, ignoreLock: true }]],
  ['kata --katas a --out check merge b', ['merge', ['b'], { katas: 'a', out: 'check' }]],
  ['lessons --json report', ['lesson report', [], { json: true }]],
])('`%s` passes its options under their current names', async (line, expected) => {
  expect(await parse(line)).toEqual(expected);
});

test('the help lists no former spelling', async () => {
  const namesIn = (help: string): string | undefined => help.match(/(?<=^ {2})\w+/gm)?.join(' ');
  expect(namesIn(await helpOf(''))).toBe([...Object.keys(commands), 'help'].join(' '));
  expect(namesIn(await helpOf('kata'))).toBe('new check show mutate import help');
  expect((await helpOf('build')).match(/--out\S*/g)).toEqual(['--out']);
});

test('a new course and this repository have a script for each command that is not for learners', () => {
  const names = Object.keys(commands).filter((name) => commands[name]?.heading !== 'For learners');
  for (const name of names) {
    expect(template.scripts).toHaveProperty(name, `lockstep ${name}`);
    expect(manifest.scripts).toHaveProperty(name, `node bin/lockstep.mjs ${name}`);
  }
  expect(manifest.scripts.lessons).toBe('node bin/lockstep.mjs lessons');
});
