/** A local search for the cheapest design that passes. It finds the exploits that a determined learner would find. */
import type { Design } from '../model/design.ts';
import type { SimulationResult } from '../model/result.ts';
import { admit } from './admit.ts';
import { findBypasses } from './evasions.ts';
import { judgeScenario, normalScenario, type Simulate } from './judge.ts';
import { estimateCost, movesFrom, type DesignEdit } from './moves.ts';
import type { Challenge, Parts, Scenario } from './schema.ts';

export interface DesignSearchResult {
  /** The cheapest passing design and its cost. Undefined if the design that the search starts from does not pass. */
  best?: { parts: Parts; cost: number };
  /** The accepted changes in order, each with the cost after it. The first, without changes, is the start. */
  steps: { changes: string[]; cost: number }[];
  runs: number;
  /** True if it ended because nothing was left to try. */
  isExhausted: boolean;
}

interface Candidate {
  moves: DesignEdit[];
  parts: Parts;
  design: Design;
  /** The estimated saving, in dollars per month. */
  saving: number;
}

/** Makes at most `maxRuns` simulations. The budget is ignored, so that the search can start above it. */
export async function searchCheapest(
  challenge: Challenge,
  scenarios: readonly Scenario[],
  start: Parts,
  simulate: Simulate<SimulationResult>,
  maxRuns: number,
): Promise<DesignSearchResult> {
  // The shortest runs come first, and a scenario that rejects a design moves to the front: it will probably reject the next.
  let order = [normalScenario(challenge), ...scenarios].toSorted(
    (a, b) => a.seconds * a.load - b.seconds * b.load,
  );
  const found: DesignSearchResult = { steps: [], runs: 0, isExhausted: false };

  /** The run at the normal load, if the design passes every scenario and costs less than `limit`. */
  const tryDesign = async (design: Design, limit: number): Promise<SimulationResult | undefined> => {
    if (findBypasses(challenge, design).length > 0) return undefined;
    let normal: SimulationResult | undefined;
    for (const scenario of order) {
      if (found.runs === maxRuns) return undefined;
      found.runs += 1;
      const { state, result } = await judgeScenario(challenge, design, scenario, simulate, {
        stopOnMiss: true,
      });
      if (state !== 'passed') {
        order = [scenario, ...order.filter((other) => other !== scenario)];
        return undefined;
      }
      if (scenario.id === 'normal') normal = result;
      if (normal && Math.round(normal.cost) >= limit) return undefined;
    }
    return normal;
  };

  const first = admit(challenge, start).design;
  let candidates: Iterable<Candidate> = first ? [{ moves: [], parts: start, design: first, saving: 0 }] : [];
  // A change that failed is not tried again: it is unlikely to pass in a design that has become smaller.
  const tried = new Set<string>();
  for (let isImproved = true; isImproved;) {
    isImproved = false;
    for (const { moves, parts, design } of candidates) {
      if (found.runs === maxRuns) return found;
      const changes = moves.map(({ text }) => text);
      if (tried.has(changes.join())) continue;
      tried.add(changes.join());
      const normal = await tryDesign(design, found.best?.cost ?? Infinity);
      if (!normal) continue;
      found.best = { parts, cost: Math.round(normal.cost) };
      found.steps.push({ changes, cost: found.best.cost });
      candidates = candidatesFrom(challenge, parts, normal);
      isImproved = true;
      break;
    }
  }
  return { ...found, isExhausted: found.runs < maxRuns };
}

/** Moves that change what is paid for by use, such as memory, traffic or autoscaled instances. The estimate cannot see that. */
const changesUsage = /removed$|\.(entries|instances|maxInstances|targetUtilisation|metadataOnly):/;

/** Single moves that save money, the largest saving first. Then pairs: a saving, and a change that may make up for it. */
function* candidatesFrom(challenge: Challenge, from: Parts, normal: SimulationResult): Generator<Candidate> {
  const evaluate = (moves: DesignEdit[]): Candidate[] => {
    const parts = moves.reduce((changed, move) => move.apply(changed), from);
    const { design } = admit(challenge, parts);
    return design
      ? [{ moves, parts, design, saving: normal.cost - estimateCost(challenge, design, normal.parts) }]
      : [];
  };
  const singles = movesFrom(challenge, from).flatMap((move) => evaluate([move]));
  const savings = singles.filter(({ saving }) => saving >= 1).sort((a, b) => b.saving - a.saving);
  yield* savings;
  yield* singles.filter(
    ({ saving, moves }) => Math.abs(saving) < 1 && changesUsage.test(moves[0]?.text ?? ''),
  );
  // The smallest saving on each target is the easiest to make up for.
  const smallest = [...new Map(savings.map((each) => [each.moves[0]?.target, each])).values()];
  const remedies = singles.filter(({ saving }) => saving < 1).sort((a, b) => a.saving - b.saving);
  for (const remedy of remedies) {
    for (const { moves } of smallest) {
      if (moves[0]?.target === remedy.moves[0]?.target) continue;
      yield* evaluate([...remedy.moves, ...moves]).filter(({ saving }) => saving >= 1);
    }
  }
}
