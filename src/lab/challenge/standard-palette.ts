/** The components that every challenge with handlers offers. Their IDs are their names in the learner's code. */
import { hasRole, isProxy } from '../model/kinds.ts';
import { challengeFileSchema, type Challenge, type ComponentRules } from './schema.ts';

const range = (min: number, max: number): { min: number; max: number } => ({ min, max });
const zones = [1, 2, 3];

const palette = {
  api: {
    kind: 'service',
    max: 3,
    settings: { ms: 1, spread: 0.5, slots: 500, queue: 500 },
    choose: { instances: range(1, 40), cores: [2, 4, 8], zones },
  },
  db: {
    kind: 'database',
    max: 3,
    settings: { readMs: 1, writeMs: 2, spread: 0.5, slots: 200, queue: 500, failoverMs: 1_000 },
    choose: {
      tables: 'any',
      shards: range(1, 16),
      replicas: [0, 1, 2],
      cores: [2, 4, 8],
      replication: 'any',
      primaryReads: 'any',
      zones,
    },
  },
  cache: {
    kind: 'cache',
    max: 2,
    settings: { ms: 0.1, spread: 0.5, entries: 20_000 },
    choose: { nodes: range(1, 8), zones },
  },
  queue: {
    kind: 'queue',
    max: 3,
    settings: { ms: 0.5, spread: 0.5, tries: 5, retryDelayMs: 100 },
    choose: {
      workers: range(1, 500),
      batch: range(1, 100),
      tries: range(1, 20),
      retryDelayMs: range(0, 10_000),
      everyMs: range(100, 60_000),
    },
  },
  objects: { kind: 'object-store', max: 2, settings: { ms: 20, spread: 0.3, kb: 0 }, mayCall: ['queue'] },
  balancer: { kind: 'balancer', max: 2, choose: { policy: 'any' } },
  cdn: { kind: 'cdn', settings: { ms: 5, kb: 0 } },
  limiter: { kind: 'limiter', max: 2, choose: { perSecond: range(1, 100_000), burst: range(1, 100_000) } },
  breaker: { kind: 'breaker', max: 2, choose: { errors: 'any', openMs: range(100, 60_000) } },
  dns: { kind: 'dns' },
};

const calls = { timeoutMs: range(10, 60_000), tries: range(1, 5), backoffMs: range(0, 10_000) };

/** The invariants say what an operation must achieve, so the engine does not check what it reaches. */
function withoutObligations(rules: ComponentRules): ComponentRules {
  const operations = Object.entries((rules.settings['operations'] ?? {}) as Record<string, object>);
  if (operations.length === 0) return rules;
  const free = operations.map(([name, operation]) => [name, { ...operation, obligation: 'none' }]);
  return { ...rules, settings: { ...rules.settings, operations: Object.fromEntries(free) } };
}

/** Adds the standard components. The author's entry with the same ID overrides single settings and choices. */
export function withStandardPalette<File extends Omit<Challenge, 'slug' | 'handlers'>>(file: File): File {
  const standard = challengeFileSchema.shape.components.parse(palette);
  const own = Object.entries(file.components).filter(([id]) => !Object.hasOwn(standard, id));
  const externals = own.filter(([, { kind }]) => kind === 'external').map(([id]) => id);
  const merged = Object.entries(standard).map(([id, rules]): [string, ComponentRules] => {
    const given = file.components[id];
    const settings = { ...rules.settings, ...given?.settings };
    const choose = { ...rules.choose, ...given?.choose };
    return [id, { ...rules, ...given, max: rules.max, settings, choose }];
  });
  // One service runs the handler of an operation, so services do not call each other.
  const calleesOf = ({ kind }: ComponentRules): string[] | undefined => {
    if (kind === 'clients') return ['dns', 'cdn', 'api', 'objects'];
    const backEnds = ['db', 'cache', 'queue', 'objects', ...externals];
    return hasRole(kind, 'compute') ? backEnds : undefined;
  };
  const components = [...own, ...merged].map(([id, rules]) => [
    id,
    isProxy(rules.kind)
      ? rules
      : { ...withoutObligations(rules), mayCall: rules.mayCall ?? calleesOf(rules) },
  ]);
  return {
    ...file,
    components: Object.fromEntries(components) as File['components'],
    calls: { settings: file.calls.settings, choose: { ...calls, ...file.calls.choose } },
  };
}
