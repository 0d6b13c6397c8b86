/** Decides whether a run has failed for lack of capacity, and if so, makes that its explanation. */
import { describeRetries } from '../../model/analysis/blame.ts';
import { mayLackCapacity, type Result } from '../../model/analysis/capacity.ts';
import { withLimitsHit } from '../../model/analysis/limits-hit.ts';
import { highUtilisation } from '../../model/analysis/saturation.ts';
import type { Component } from '../../model/components.ts';
import type { Design, ComponentFault } from '../../model/design.ts';
import { targetsOf } from '../../model/fault-targets.ts';
import type { Blame } from '../../model/findings.ts';
import { displayName } from '../../model/format.ts';
import { anySize, type Overload, type SizeChoices } from '../../model/overload.ts';
import type { ComponentResult } from '../../model/result.ts';
import { serviceLoads, workerLoad } from './compute-loads.ts';
import type { DemandMeter, Usage } from './demand-meter.ts';
import {
  describeOverload,
  type LearnerCodeFacts,
  type SizeRerun,
  type UntriedOverload,
} from './describe-overload.ts';
import { seriesOf, utilisationOf, type Load, type Timescale } from './load.ts';
import { maxAlternatives } from './sizing.ts';
import { machineLoad, rowLoad } from './store-loads.ts';

interface Settings extends LearnerCodeFacts {
  design: Design;
  faults: readonly ComponentFault[];
  choices?: Record<string, SizeChoices> | undefined;
  /** Set if the blame must stay on its component, as in a lesson that names it. */
  keepsBlame?: boolean;
}

/** A run that the caller makes with a `DemandMeter`, under the traffic of the failed one. */
interface DemandRun {
  design: Design;
  faults: readonly ComponentFault[];
  hasInstantDatabases: boolean;
}

interface Diagnosis {
  /** The design with the first suggested size of each overload, and with the second. */
  resized: Design[];
  /** Takes the results of the failed test on `resized`. Without them, the sizes are suggested as calculated. */
  explain: (reruns?: readonly Pick<Result, 'judged' | 'missed'>[]) => Result;
}

/** Two measure the demand, and the others try the sizes. */
export const maxDemandRuns = 2 + maxAlternatives;

/** The utilisation above which a component counts as too small. One that is not blamed must clearly exceed its capacity. */
const tooHigh = { blamed: 0.85, other: 1.05 };
/** A run that was cut short before this many intervals has measured too little. */
const minIntervals = 5;

const delayingFaults: readonly ComponentFault['does'][] = ['slow', 'die', 'vanish', 'err'];
/** The share of a run after which a backlog must be shrinking. */
const recoveryStart = 0.75;

/** Yields each run that it needs, and is given that run's meter. It never changes the verdict. */
export function* explainOverload(
  result: Result,
  settings: Settings,
): Generator<DemandRun, Diagnosis, DemandMeter> {
  if (!mayLackCapacity(result)) return diagnose(result, [], settings);
  const { design } = settings;
  const faults = settings.faults.filter((fault) => !isAbsorbed(fault, design, result));
  const first = findOverloads(yield { design, faults, hasInstantDatabases: false }, result, settings);
  // Too few workers hide the demand on what they call, and handlers that conflict on a row inflate it.
  const queues = first.filter(({ resource }) => resource === 'workers');
  const hasInstantDatabases =
    result.handlers !== undefined &&
    first.some(({ resource, part }) => resource === 'row' && !receivesBatches(design, part));
  const hidesDemand = queues.some(({ part }) => design.parts[part]?.calls.length);
  if (!hidesDemand && !hasInstantDatabases) return diagnose(result, first, settings);
  const meter = yield { design: withEnoughWorkers(design, queues), faults, hasInstantDatabases };
  const second = findOverloads(meter, result, settings).filter(({ part }) =>
    queues.every((queue) => queue.part !== part),
  );
  return diagnose(result, [...queues, ...second], settings);
}

function diagnose(result: Result, found: readonly UntriedOverload[], settings: Settings): Diagnosis {
  const sized = found.filter(({ sizes }) => sizes.length > 0);
  const alternatives = Math.max(0, ...sized.map(({ sizes }) => sizes.length));
  const resized = Array.from({ length: alternatives }, (_, index) => resize(settings.design, sized, index));
  const explain: Diagnosis['explain'] = (results = []) => {
    const hasOtherSizes = sized.length > 1;
    const reruns = results.map(({ missed: [miss] }): SizeRerun => ({ miss, hasOtherSizes }));
    const shown = results.every(({ judged }) => judged) ? reruns : [];
    const overloads = found.map(({ after, ...overload }) => ({ ...overload, ...after(shown) }));
    return withOverloads(result, overloads, settings);
  };
  return { resized, explain };
}

function resize(design: Design, overloads: readonly Overload[], alternative: number): Design {
  const parts = { ...design.parts };
  for (const { part, sizes } of overloads)
    parts[part] = { ...parts[part], ...(sizes[alternative] ?? sizes[0]) } as Component;
  return { ...design, parts };
}

/**
 * Whether a fault only delays queued work, and for less time than the objective allows. The design then needs the capacity
 * to catch up afterwards, and not the far greater capacity to keep up during the fault.
 */
function isAbsorbed(fault: ComponentFault, design: Design, { seconds, violations }: Result): boolean {
  // An invariant may have a deadline of its own.
  if (violations.some(({ rule }) => rule === 'invariant')) return false;
  const isBrief =
    fault.forMs < design.objective.queuedMs && fault.atMs + fault.forMs < seconds * 1_000 * recoveryStart;
  const awaited = awaitedByClients(design);
  const isBehindQueue = targetsOf(design, fault).every((id) => !awaited.has(id));
  return delayingFaults.includes(fault.does) && isBrief && isBehindQueue;
}

/** Batches shrink when nothing waits, so a run without limits overstates how often they write a row. */
function receivesBatches({ parts }: Design, id: string): boolean {
  const batching = Object.values(parts).filter((part) => part.kind === 'queue' && part.batch > 1);
  return batching.some(({ calls }) => calls.some(({ to }) => to === id));
}

/** Whether a caller can put off its calls to a component, or do without them. */
function hasPatientCaller({ parts }: Design, id: string): boolean {
  const callers = Object.values(parts).filter(({ calls }) => calls.some(({ to }) => to === id));
  return callers.some(
    ({ kind, calls }) =>
      kind === 'queue' || calls.some(({ when, optional }) => optional || when === 'fallback'),
  );
}

function withEnoughWorkers(design: Design, queues: readonly Overload[]): Design {
  const parts = { ...design.parts };
  for (const { part, sizes, demand } of queues) {
    const queue = parts[part];
    if (queue?.kind === 'queue') parts[part] = { ...queue, workers: sizes[0]?.workers ?? Math.ceil(demand) };
  }
  return { ...design, parts };
}

/** For each component, its hot row and the scarcest resource of its machines, if their loads are too high. */
function findOverloads(meter: DemandMeter, result: Result, settings: Settings): UntriedOverload[] {
  const { samples, intervalMs } = meter.progress;
  const intervals = samples.length - 1;
  if (intervals < minIntervals) return [];
  const awaited = awaitedByClients(settings.design);
  return [...meter.usages.values()].flatMap((usage) => {
    const { id, index, config } = usage.component;
    const delayMs = awaited.has(id) ? 0 : settings.design.objective.queuedMs;
    const time: Timescale = { intervals, intervalMs, delayMs };
    const heldUntil = (interval: number): number => samples[interval]?.[index]?.slotMs ?? 0;
    const heldMs = seriesOf(time, (interval) => heldUntil(interval + 1) - heldUntil(interval));
    const loads = loadsOf(usage, time, { ...settings, result, heldMs });
    const [scarcest] = loads.toSorted((a, b) => utilisationOf(b) - utilisationOf(a));
    const mayLackOnlyCores =
      receivesBatches(settings.design, id) && (result.parts[id]?.busiest ?? 0) >= highUtilisation;
    const row = config.kind === 'database' && !mayLackOnlyCores ? rowLoad(config, usage, time) : undefined;
    const limit = id === result.gives?.part ? tooHigh.blamed : tooHigh.other;
    const context = {
      ...settings,
      name: displayName(settings.design, id),
      usage,
      time,
      choices: settings.choices?.[id] ?? anySize,
      mayNeedLess: !awaited.has(id) || hasPatientCaller(settings.design, id),
    };
    const overloads: UntriedOverload[] = [];
    if (row && utilisationOf(row) > limit) overloads.push(describeOverload(row, [row], context));
    if (scarcest && utilisationOf(scarcest) > limit)
      overloads.push(describeOverload(scarcest, loads, context));
    return overloads;
  });
}

/** The components that a request reaches without passing through a queue. */
function awaitedByClients({ parts }: Design): Set<string> {
  const ids = new Set(Object.keys(parts).filter((id) => parts[id]?.kind === 'clients'));
  for (const id of ids) {
    for (const { to } of parts[id]?.calls ?? []) if (parts[to]?.kind !== 'queue') ids.add(to);
  }
  return ids;
}

function loadsOf(
  usage: Usage,
  time: Timescale,
  { faults, result, heldMs }: Settings & { result: Result; heldMs: number[] },
): Load[] {
  const { id, config } = usage.component;
  if (config.kind === 'database' || config.kind === 'cache')
    return (['cpu', 'network'] as const).flatMap(
      (resource) => machineLoad(config, usage, time, resource) ?? [],
    );
  if (config.kind === 'queue') return [workerLoad(config, usage, time, heldMs)];
  if (config.kind !== 'service') return [];
  const available = result.moments.map(({ instances }) => instances[id] ?? 0);
  const losesZone = faults.some(({ zone }) => zone !== undefined);
  return serviceLoads(config, usage, time, { heldMs, available, losesZone });
}

function withOverloads(result: Result, found: readonly Overload[], { design, keepsBlame }: Settings): Result {
  const blamed = result.gives?.part;
  const rankOf = (overload: Overload): number => {
    const isBlamed = overload.part === blamed;
    const isOver = utilisationOf(overload) > 1;
    if (keepsBlame && !isBlamed) return -1;
    if (!isOver) return 0;
    // No size cures a hot row, so it comes before what a size can cure.
    return 1 + 2 * Number(isBlamed) + Number(overload.resource === 'row');
  };
  const overloads = found.toSorted((a, b) => rankOf(b) - rankOf(a) || utilisationOf(b) - utilisationOf(a));
  const [main] = overloads;
  if (!main || (keepsBlame && main.part !== blamed)) return result;
  const parts = { ...result.parts };
  for (const overload of overloads.toReversed())
    parts[overload.part] = { ...(parts[overload.part] as ComponentResult), demand: utilisationOf(overload) };
  const { part, headline, remedy } = main;
  const hasStorm = result.violations.some(({ rule }) => rule === 'recoverMs' || rule === 'amplification');
  const retries = hasStorm ? describeRetries(parts[part], displayName(design, part)) : '';
  const { how: aggravation } = withLimitsHit(design, result, { part, how: retries });
  overloads[0] = { ...main, remedy: remedy + aggravation };
  const blame: Blame = { part, how: headline + aggravation };
  return { ...result, parts, gives: blame, explanation: { ...result.explanation, blame, overloads } };
}
