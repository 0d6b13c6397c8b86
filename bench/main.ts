/**
 * `npm run bench -- <name…> [--json] [--count <n>] [--against <folder>] [--smallest]` runs benchmarks and prints a table
 * or JSON. `--count` sets the number of items or rounds, and `options.ts` describes the others. Without a name,
 * `--smallest` runs every benchmark.
 */
import { parseArgs } from 'node:util';
import { benches } from './benches.ts';
import { formatTable } from './table.ts';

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
  positionals.length > 0 ? positionals.includes(name) : isSmallest,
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
