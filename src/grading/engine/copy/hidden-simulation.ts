import type * as Kit from 'lockstep/kit';
import type { Schedule } from '../../../kit/sim/schedule.ts';
import { checkSchedule } from '../../../kit/sim/search/check-schedule.ts';
import type { StageSuite } from '../../core/runtime.ts';
import { evaluateModule, type ModuleEnvironment } from '../modules.ts';

type Body = () => unknown;

/** A stand-in for Vitest's test API that collects the test bodies of a stage by ID instead of registering them. */
function collectTests(stage: string): { api: object; bodies: Map<string, Body> } {
  const bodies = new Map<string, Body>();
  const path = [stage];
  const bodyIn = (args: unknown[]): Body => args.find((arg) => typeof arg === 'function') as Body;
  const ignore = (): void => undefined;
  const tables = { each: () => ignore, for: () => ignore };
  const it = Object.assign(
    (title: string, ...args: unknown[]) => bodies.set([...path, title].join(' › '), bodyIn(args)),
    tables,
  );
  const describe = Object.assign((title: string, ...args: unknown[]) => {
    const added = title === '' ? [] : [title];
    path.push(...added);
    bodyIn(args)();
    path.length -= added.length;
  }, tables);
  const hooks = { beforeEach: ignore, afterEach: ignore, beforeAll: ignore, afterAll: ignore };
  return { api: { it, test: it, describe, ...hooks }, bodies };
}

/**
 * Implements the kit's `hiddenSimulation`: loads the hidden suite that has the test, with a kit in which
 * `chaos`, `everyCrash` and `simulate` use `schedule` instead of their own, and runs that test.
 */
export async function runHiddenSimulation(
  environment: ModuleEnvironment,
  suites: readonly StageSuite[],
  id: string,
  schedule: Schedule,
): Promise<void> {
  const suite = suites.find((stage) => id.startsWith(`${stage.id} › `));
  const { api, bodies } = collectTests(suite?.id ?? '');
  const kit = environment.forSuite['lockstep/kit'] as typeof Kit;
  const usage = { count: 0 };
  const use = (): Schedule => {
    usage.count += 1;
    return schedule;
  };
  const onSchedule = (options: Parameters<typeof checkSchedule>[0]) => () =>
    void checkSchedule(options, use());
  const simulate: typeof kit.simulate = (cluster, _, options) => kit.simulate(cluster, use(), options);
  const forSuite = {
    ...environment.forSuite,
    vitest: { ...environment.forSuite['vitest'], ...api },
    'lockstep/kit': { ...kit, chaos: onSchedule, everyCrash: onSchedule, simulate },
  };
  if (suite) evaluateModule({ ...environment, forSuite }, suite.path, suite.code);
  const body = bodies.get(id);
  if (!body) throw new Error(`There is no hidden test “${id}”. Submit your code, and copy the test again.`);
  usage.count = 0;
  await body();
  if (usage.count === 0) throw new Error(`The hidden test “${id}” does not take a schedule.`);
}
