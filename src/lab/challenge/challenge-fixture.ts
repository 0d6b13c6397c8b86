/** Small challenges for tests, written as in their YAML files. */
import { challengeFileSchema, scenariosSchema, type Challenge, type Scenario } from './schema.ts';
import { withStandardPalette } from './standard-palette.ts';

export const clientsWith = (operations: object): object => ({
  kind: 'clients',
  title: 'Users',
  settings: { operations },
});

const users = clientsWith({ view: { type: 'read', perSecond: 30 }, edit: { type: 'write', perSecond: 3 } });

/** It has the clients `users`, unless `components` replaces them. */
export function challengeWith(components: object): Challenge {
  const file = challengeFileSchema.parse({
    title: 'A test',
    summary: 'A challenge for a test.',
    difficulty: 'easy',
    minutes: 1,
    concepts: ['tests'],
    version: 1,
    budget: 400,
    bestCost: 200,
    objective: { p99Ms: 100, errors: 0.01 },
    components: { users, ...components },
    start: {},
  });
  return { ...file, handlers: undefined, slug: 'test' };
}

/** It has the standard palette. `scenariosByStage` lists the IDs of each stage's scenarios. */
export function challengeWithHandlers(
  components: object = {},
  scenariosByStage: Record<string, string[]> = { only: ['normal'] },
): Challenge {
  const stages = Object.entries(scenariosByStage).map(([id, scenarios]) => ({
    id,
    title: id,
    about: '',
    scenarios,
  }));
  const handlers = {
    dataScale: 1,
    scanScale: 1,
    invariants: {},
    stages,
    api: '',
    starter: 'the starter',
    workload: '',
  };
  return { ...withStandardPalette(challengeWith(components)), handlers };
}

export function scenario(id: string, fields: object = {}): Scenario {
  const written = {
    title: 'Trouble',
    about: 'Something happens.',
    why: 'Something happened.',
    seconds: 5,
    ...fields,
  };
  return { ...scenariosSchema.valueType.parse(written), id };
}
