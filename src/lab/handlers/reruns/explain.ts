/** Finds out what a broken invariant depends on, by running its test again with one thing changed. */
import { changesTraffic } from '../../model/fault-targets.ts';
import type { RecordedHistory } from '../../model/handler-findings.ts';
import type { Rerun } from '../../model/reruns.ts';
import type { Code } from '../handler-run.ts';
import type { RunRecipe } from '../prepare-run.ts';
import { SerialClients } from './serial-clients.ts';
import { spareFault } from './spare-fault.ts';
import { Trials, type Running } from './trials.ts';
import type { Variation } from './variation.ts';

/** By table or object store: the lines that give it a TTL. */
type TtlLines = Map<string, Set<number>>;

/** The share of a scenario's traffic that is tried if all of it cannot be sent one request at a time. */
const lightTraffic = 0.1;

export async function* explain(
  recipe: RunRecipe,
  code: Code,
  invariant: string,
): Running<{ reruns: Rerun[] }> {
  const trials = new Trials(code, invariant);
  const { history } = recipe;
  const reruns = history ? yield* varyHistory(trials, recipe, history) : yield* varyTraffic(trials, recipe);
  return { reruns };
}

async function* varyHistory(trials: Trials, recipe: RunRecipe, history: RecordedHistory): Running<Rerun[]> {
  const { order, faults } = history;
  if (faults.length > 0) return yield* removeEachFault(trials, recipe, history);
  if (order !== 'simultaneous') return yield* varySystem(trials, recipe);
  const { outcome } = yield* trials.play({ ...recipe, history: { ...history, order: 'written' } });
  return outcome === 'passes' ? [{ change: 'written-order', outcome }] : [];
}

async function* removeEachFault(
  trials: Trials,
  recipe: RunRecipe,
  history: RecordedHistory,
): Running<Rerun[]> {
  const failed = yield* trials.play(recipe);
  if (failed.outcome !== 'fails' || !failed.injector) return [];
  const { faults } = history;
  const reruns: Rerun[] = [];
  for (const [index, { fault }] of faults.entries()) {
    const chooseFault = spareFault(history, failed.injector.calls, index);
    const { outcome, injector } = yield* trials.play(recipe, { chooseFault });
    const ordinal = index === 0 ? 'first' : 'second';
    const position = faults.length === 1 ? 'only' : ordinal;
    const preventsOther = injector?.injected.length !== faults.length;
    if (outcome) reruns.push({ change: 'without-fault', fault, position, preventsOther, outcome });
  }
  return reruns;
}

async function* varyTraffic(trials: Trials, recipe: RunRecipe): Running<Rerun[]> {
  const faults = recipe.exact?.faults ?? [];
  if (faults.every(changesTraffic)) return yield* varySystem(trials, recipe);
  const faultless = { ...recipe, exact: { ...recipe.exact, faults: faults.filter(changesTraffic) } };
  const { outcome } = yield* trials.play(faultless);
  if (!outcome) return [];
  const rerun: Rerun = { change: 'without-faults', outcome };
  if (outcome === 'fails') return [rerun];
  return (yield* trials.failsReliably(recipe)) ? [rerun] : [];
}

/** For a failure without injected faults: the first change that shows something. */
async function* varySystem(trials: Trials, recipe: RunRecipe): Running<Rerun[]> {
  const ttlLines: TtlLines = new Map();
  const rerun = (yield* keepMemory(trials, recipe, ttlLines)) ?? (yield* keepData(trials, recipe, ttlLines));
  if (!rerun) return yield* sendInTurn(trials, recipe);
  return (yield* trials.failsReliably(recipe)) ? [rerun] : [];
}

/** It also fills `ttlLines`, which saves a run. */
async function* keepMemory(
  trials: Trials,
  recipe: RunRecipe,
  ttlLines: TtlLines,
): Running<Rerun | undefined> {
  const noteTtl: Variation['ignoresTtl'] = (store, line) => {
    const lines = ttlLines.get(store) ?? new Set();
    if (line !== undefined) lines.add(line);
    ttlLines.set(store, lines);
    return false;
  };
  const variation = { skipsRestarts: true, sharesProcess: true, ignoresTtl: noteTtl };
  const { outcome } = yield* trials.play(recipe, { variation });
  if (outcome !== 'passes') return undefined;
  const separate = yield* trials.play(recipe, { variation: { skipsRestarts: true } });
  return { change: separate.outcome === 'passes' ? 'without-restarts' : 'one-process', outcome };
}

async function* keepData(trials: Trials, recipe: RunRecipe, ttlLines: TtlLines): Running<Rerun | undefined> {
  for (const [store, lines] of ttlLines) {
    const ignoresTtl = (written: string): boolean => written === store;
    const { outcome } = yield* trials.play(recipe, { variation: { ignoresTtl } });
    if (outcome === 'passes') return { change: 'without-expiry', store, lines: [...lines], outcome };
  }
  return undefined;
}

async function* sendInTurn(trials: Trials, recipe: RunRecipe): Running<Rerun[]> {
  const clients = new SerialClients();
  const { outcome, run } = yield* trials.play(recipe, { workload: clients.wrap(trials.code.workload) });
  if (!outcome) return [];
  const breach = run.breaches.get(trials.invariant);
  if (!breach && !clients.hasSentAll) return yield* sendFewerInTurn(trials, recipe);
  const isShown = breach ? clients.wasCalmUntil(breach.at, run.journal) : yield* trials.failsReliably(recipe);
  return isShown ? [{ change: 'one-at-a-time', outcome }] : [];
}

async function* sendFewerInTurn(trials: Trials, recipe: RunRecipe): Running<Rerun[]> {
  const light = { ...recipe, load: recipe.load * lightTraffic };
  const clients = new SerialClients();
  const { outcome } = yield* trials.play(light, { workload: clients.wrap(trials.code.workload) });
  if (outcome !== 'passes' || !clients.hasSentAll) return [];
  const unchanged = yield* trials.play(light);
  const isShown = unchanged.outcome === 'fails' && (yield* trials.failsReliably(light));
  return isShown ? [{ change: 'one-at-a-time', trafficShare: lightTraffic, outcome }] : [];
}

/** The control for `one-at-a-time`: a sound design must keep the invariant with such clients. */
export async function* playInTurn(
  recipe: RunRecipe,
  code: Code,
  invariant: string,
): Running<{ isBroken: boolean }> {
  const workload = new SerialClients().wrap(code.workload);
  const { outcome } = yield* new Trials(code, invariant).play(recipe, { workload });
  return { isBroken: outcome === 'fails' };
}
