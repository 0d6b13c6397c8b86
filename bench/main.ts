/**
 * `npm run bench -- <name> [--json] [--count <n>] [--against <folder>]`: runs one measurement and prints it as a table or as JSON. `--count` is for
 * those that measure many of something, and `--against` names a second checkout for `build`.
 */
import { parseArgs } from 'node:util';
import { table } from './table.ts';

/** One line of a measurement: what was measured, and milliseconds or a ratio by column. */
export type Row = Record<string, string | number>;

const benches: Record<
  string,
  () => Promise<{ default: (count?: number, against?: string) => Promise<Row[]> }>
> = {
  verdict: () => import('./verdict.ts'),
  simulate: () => import('./simulate.ts'),
  grade: () => import('./grade.ts'),
  lab: () => import('./lab.ts'),
  page: () => import('./page.ts'),
  build: () => import('./build.ts'),
};

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: { json: { type: 'boolean' }, count: { type: 'string' }, against: { type: 'string' } },
});
const load = benches[positionals[0] ?? ''];
if (load) {
  const rows = await (
    await load()
  ).default(values.count === undefined ? undefined : Number(values.count), values.against);
  console.log(values.json ? JSON.stringify(rows, null, 2) : table(rows));
} else {
  console.error(
    `Name one of: ${Object.keys(benches).join(', ')}. For instance: npm run bench -- verdict --json`,
  );
  process.exitCode = 2;
}
