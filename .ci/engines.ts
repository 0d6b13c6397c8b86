// Chooses the checks of the engines for `npm run verify`. Each takes many minutes, so the gate has only a sample of it.
import { posix } from 'node:path';
import { filesReaching, type Importers } from './reaching-tests.ts';
import type { Part } from './run-parts.ts';

interface EngineCheck {
  /** `npm test <name>` runs this check again. */
  part: Part;
  /** Patterns of its tests and of its engine's source. Whatever these files load counts too. */
  sources: string[];
  /** Patterns of the files that they load, but that decide none of its verdicts. Nor does what only these load. */
  ignored: string[];
}

/** Whole folders, because a bundle can load a file by a computed path. */
const sandbox = ['package-lock.json', 'src/grading/{compile,core,engine,node-modules,runtimes/node}/**'];

/** Documents and tests, the code that words, records or copies a failure, and what loaders need only for lessons. */
const withoutVerdicts = [
  'src/**/*{.md,.test.ts,-fixture.ts}',
  'src/**/*-fixture/**',
  // A check only imports these: figures, a build's other jobs, the Go library, and the reading of briefs and licences.
  'src/figures/**',
  'src/runner/loaders/{background-jobs.ts,bundles/licence-notices.ts}',
  'src/runner/local/languages/go/**',
  'src/shared/loaders/files/readme.ts',
  'src/grading/{steps,engine/copy,python/copy,python/wording,python/lockstep_bridge/steps}/**',
  'src/kit/sim/format-{schedule,trace}.ts',
  'src/lab/{handlers/items,handlers/reruns,handlers/stepping,interview}/**',
  'src/{shared/domain/course,site/domain,shared/loaders/included,shared/loaders/markdown,site/loaders/lessons}/**',
];

/** The checks of katas and challenges run in Node. */
const inBrowser = ['src/grading/{engine/worker-*.ts,runtimes/worker/**}', 'src/shared/browser/**'];

export const checks: EngineCheck[] = [
  {
    part: { name: 'engines katas', commands: ['vitest run --project=engines engines/katas'] },
    sources: [...sandbox, 'src/kit/**', 'src/grading/python/**', 'content/tests/engines/katas.*'],
    ignored: [...withoutVerdicts, ...inBrowser, 'src/lab/**'],
  },
  {
    part: { name: 'engines challenges', commands: ['vitest run --project=engines engines/challenges'] },
    sources: [
      ...sandbox,
      'src/lab/{challenge,engine,handlers,model}/**',
      'content/tests/engines/challenges.*',
    ],
    ignored: [
      ...withoutVerdicts,
      ...inBrowser,
      // Handlers are TypeScript, and can import neither the kit nor a kata.
      'src/grading/{programs,python}/**',
      'src/kit/{index.ts,sim/**}',
      'src/runner/loaders/katas/**',
      // Only `challenge check` runs these.
      'src/lab/checks/check-{deployments,mutants,variants}.ts',
    ],
  },
  {
    part: { name: 'browser equal-verdicts', commands: ['playwright test grading/equal-verdicts'] },
    sources: [
      ...sandbox,
      'src/kit/**',
      'src/grading/runtimes/**',
      'src/runner/loaders/bundles/sandbox-page.ts',
    ],
    ignored: [...withoutVerdicts, 'src/lab/**'],
  },
];

const matchesAny = (file: string, patterns: readonly string[]): boolean =>
  patterns.some((pattern) => posix.matchesGlob(file, pattern));

/** The checks of the engines that load these files. */
export function engineChecksFor(files: readonly string[], importers: Importers): Part[] {
  const isChanged = ({ sources, ignored }: EngineCheck): boolean => {
    const decides = (file: string): boolean => !matchesAny(file, ignored);
    const loading = files.filter(decides).flatMap((file) => [...filesReaching(file, importers, decides)]);
    return loading.some((file) => matchesAny(file, sources));
  };
  return checks.filter(isChanged).map(({ part }) => part);
}
