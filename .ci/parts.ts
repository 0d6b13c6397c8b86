// The parts of the checks, and their groups. `npm test <name>` runs either.
import { readdirSync } from 'node:fs';
import { benches } from '../bench/benches.ts';
import { byName, byOption, shareOfDay, type Part, type SelectShard } from './part.ts';

export const lockstep = 'node bin/lockstep.mjs';
export const prettier = 'prettier --check --cache --cache-location .cache/prettier --ignore-unknown';
export const cspell = 'cspell --config content/cspell.json --no-progress --no-summary';
export const spelledFiles = [
  'content/**/*.{md,mdx,yaml}',
  'content/course.json',
  'content/glossary/*.json',
  'katas/*/*.mdx',
];

const part = (name: string, ...commands: string[]): Part => ({ name, commands });
export const inBackground = (each: Part): Part => ({ ...each, isBackground: true });

const rotating = (each: Part, days: number, select: SelectShard): Part => ({
  ...each,
  rotation: { days, select },
});

function foldersIn(parent: string): string[] {
  const folders = readdirSync(parent, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  return folders.map(({ name }) => name).sort();
}

// The type checker reads the types that `astro sync` generates.
const lint = inBackground(part('lint', 'astro sync', 'oxlint'));
const unit = part('unit', 'vitest run --project=unit --project=unit-isolated');
export const solutions = part('solutions', `${lockstep} kata check --smoke`);
const journeys = part('journeys', 'playwright test --project=journeys');

const otherStaticChecks = [
  inBackground(part('astro', 'astro check --tsconfig tsconfig.astro.json --minimumSeverity warning')),
  part('course', `${lockstep} course check`),
  inBackground(part('format', `${prettier} .`)),
  inBackground(part('spelling', `${cspell} ${spelledFiles.map((pattern) => `"${pattern}"`).join(' ')}`)),
];
const lintLanguages = {
  ...inBackground(part('lint-languages', 'bash .ci/lint-languages')),
  needs: ['ruff', 'mypy', 'go'],
};
const guarantees = [
  part('guarantees', 'vitest run --project=guarantees'),
  part('browser-guarantees', 'playwright test --project=guarantees'),
];

const byKata = byName(foldersIn('katas'));
const byChallenge = byName(foldersIn('content/challenges'));
const byPlatform = byName(['windows', 'oldest-node', 'newest-node']);
const benchmarks = { ...part('benchmarks', 'node bench/main.ts --smallest'), needs: ['python3', 'go'] };
const rotatingParts = [
  rotating(part('integration', 'vitest run --project=integration'), 4, byOption),
  rotating(part('browser', 'playwright test --project=browser'), 4, byOption),
  rotating(part('other-browsers', 'playwright test --project=other-browsers'), 2, byOption),
  rotating(part('platforms', 'node .ci/platforms.ts'), 3, byPlatform),
  rotating(part('languages', 'vitest run --project=languages'), 4, byOption),
  rotating(part('suites', 'vitest run --project=suites'), 8, byOption),
  rotating(part('katas', `${lockstep} kata check`), 16, byKata),
  rotating(inBackground(part('challenges', `${lockstep} challenge check --quick`)), 8, byChallenge),
  rotating(inBackground(part('challenge-mutants', `${lockstep} challenge check --strict`)), 41, byChallenge),
  rotating(part('browser-slow', 'playwright test --project=slow'), 16, byOption),
  rotating(benchmarks, 7, byName(Object.keys(benches))),
];

const basic = [unit, solutions, journeys, lint];
const rest = [...otherStaticChecks, lintLanguages, ...guarantees, ...rotatingParts];

export const parts: Part[] = [...basic, ...rest];

export const groups: Record<string, Part[]> = {
  basic,
  static: [lint, ...otherStaticChecks],
  all: parts,
  /** What `.ci/run` runs after `npm test`. */
  ci: rest.map((each) => shareOfDay(each, new Date())),
};
