/**
 * `npm run bench -- <name> [--json] [--count <n>] [--against <folder>] [--smallest]` runs one benchmark and prints a table
 * or JSON. `--count` sets the number of items or rounds, and `options.ts` describes the others. Without a name,
 * `--smallest` runs every benchmark.
 */
import { parseArgs } from 'node:util';
import type { BenchOptions } from './options.ts';
import { formatTable, type Row } from './table.ts';

type Bench = (count: number | undefined, options: BenchOptions) => Promise<Row[]>;

const benches: Record<string, () => Promise<{ default: Bench }>> = {
  verdict: () => import('./verdict.ts'),
  simulate: () => import('./simulate.ts'),
  engine: () => import('./engine.ts'),
  grade: () => import('./grade.ts'),
  languages: () => import('./languages.ts'),
  python: () => import('./python.ts'),
  lab: () => import('./lab.ts'),
  challenge: () => import('./challenge.ts'),
  handlers: () => import('./handlers.ts'),
  'lab-baseline': () => import('./lab-baseline.ts'),
  page: () => import('./page.ts'),
  sql: () => import('./sql.ts'),
  build: () => import('./build.ts'),
};

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: {
    json: { type: 'boolean' },
    count: { type: 'string' },
    against: { type: 'string' },
    smallest: { type: 'boolean' },
  },
});
const { json, against, smallest: isSmallest = false } = values;
const givenCount = values.count === undefined ? undefined : Number(values.count);
const chosen = Object.entries(benches).filter(([name]) =>
  positionals.length > 0 ? name === positionals[0] : isSmallest,
);
if (chosen.length === 0) {
  console.error(
    `Name one of: ${Object.keys(benches).join(', ')}. For instance: npm run bench -- verdict --json`,
  );
  process.exitCode = 2;
}
for (const [name, load] of chosen) {
  if (chosen.length > 1) console.log(`\n${name}`);
  const { default: measure } = await load();
  const rows = await measure(isSmallest ? 1 : givenCount, { against, isSmallest });
  if (rows.length === 0) throw new Error(`The benchmark \`${name}\` has measured nothing.`);
  console.log(json ? JSON.stringify(rows, null, 2) : formatTable(rows));
}
