import { join } from 'node:path';
import ts from 'typescript';
import { expect, it } from 'vitest';
import * as kit from './index.ts';

const words = (text: string): string[] => text.trim().split(/\s+/);

/** Every name that a release has exported from `lockstep/kit`. Never remove one. */
const releasedTypes = words(`
  Arbitrary Arrow Ballot Band ChaosOptions Check ClientRequest Cluster ConvergenceOptions Deferred Env
  EveryCrashOptions Fault FaultKind Found GrowthSubject Latency Mark NetworkOptions NodeEvent NodeStorage
  Operation Outcome Plain PropertyOptions Random Row Run RunOptions Schedule ScheduleOptions SharedStore
  SimNode Span Specification StateChange Store StoreFault StoreOptions Story Tear Timeline Trace
  TraceEvent Track Violation VirtualClock VirtualDisk VirtualFile VirtualTime World WorldEvent
`);
const releasedValues = words(`
  allOf chaos convergence crashPoints deferred electionSafety everyCrash faultKinds fc findViolation
  growth happensBefore healedAt isLinearizable leadershipAfterHealing linearizability monotonicTerms
  nodeNames oneVotePerTerm outcome passRealTime print property puppet queue quietAt random register
  retention schedules sendingOf settle sharedStore simulate startWorld statesAt story tears tellSchedule
  tellTrace timeline toldPlaces vectorClocks virtualClock virtualDisk virtualTime
`);

/** The exports of the files that courses import by path. */
const exportsByPath = {
  'random.ts': 'Random jump random step',
  'sim/fault.ts': 'Crash Fault FaultKind endOf lastFeltOf nodesOf tellFault tellWhat',
  'sim/plain.ts': 'Plain copyPlain samePlain',
  'sim/schedule.ts': 'ClientRequest Schedule healedAt nodeNames quietAt tellSchedule',
  'sim/schedules.ts': 'ScheduleOptions faultKinds schedules',
  'sim/trace.ts': 'DropReason Effect NodeEvent Trace TraceEvent WorldEvent sendingOf',
};

const renamedValues = [
  ['sendingOf', 'sendEventOf'],
  ['tellSchedule', 'formatSchedule'],
  ['tellTrace', 'formatTrace'],
  ['toldPlaces', 'formattedEventIndices'],
] as const;

// Types do not exist at run time, so the compiler lists the exports.
const program = ts.createProgram([join(import.meta.dirname, 'index.ts')], {
  module: ts.ModuleKind.Preserve,
  noLib: true,
  types: [],
});
const checker = program.getTypeChecker();

/** The exports of a file by name, with re-exports resolved to their declarations. */
function exportsOf(file: string): Map<string, ts.Symbol> {
  const source = program.getSourceFile(join(import.meta.dirname, file));
  const module = source && checker.getSymbolAtLocation(source);
  if (!module) throw new Error(`${file} is not a module of the kit`);
  const resolve = (symbol: ts.Symbol): ts.Symbol =>
    symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
  return new Map(checker.getExportsOfModule(module).map((symbol) => [symbol.name, resolve(symbol)]));
}

it('exports every released value', () => {
  expect(releasedValues.filter((name) => Reflect.get(kit, name) === undefined)).toEqual([]);
});

it('exports every released type', () => {
  const exported = exportsOf('index.ts');
  const isType = (name: string): boolean => ((exported.get(name)?.flags ?? 0) & ts.SymbolFlags.Type) !== 0;
  expect(releasedTypes.filter((name) => !isType(name))).toEqual([]);
});

it.each(Object.entries(exportsByPath))('keeps the exports of %s', (file, names) => {
  expect([...exportsOf(file).keys()]).toEqual(expect.arrayContaining(words(names)));
});

it.each(renamedValues)('exports %s as an alias of %s', (former, current) => {
  expect(kit[former]).toBe(kit[current]);
});

it('marks every former name as deprecated and names an export to use instead', () => {
  const exported = exportsOf('index.ts');
  const deprecated = exportsOf('deprecated.ts');
  expect(deprecated.size).toBeGreaterThan(0);
  for (const [name, symbol] of deprecated) {
    const tag = symbol.getJsDocTags(checker).find((tag) => tag.name === 'deprecated');
    const [, replacement = ''] = /^Use `(\w+)`/.exec(ts.displayPartsToString(tag?.text)) ?? [];
    expect(exported.has(replacement) && !deprecated.has(replacement), name).toBe(true);
  }
});
