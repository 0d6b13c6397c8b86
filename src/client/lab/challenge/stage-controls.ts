/**
 * The components and settings that a stage does not need yet. The editor folds them, and still allows them.
 * They never depend on the reference designs, which would give away the answer.
 */
import { countOf } from '../../../lab/challenge/admit.ts';
import { titleOf } from '../../../lab/challenge/rules.ts';
import type { Challenge, Parts } from '../../../lab/challenge/schema.ts';
import type { ComponentKind } from '../../../lab/model/components.ts';
import type { Folded } from '../editor/restriction.ts';

interface Controls {
  kinds: readonly ComponentKind[];
  settings: readonly string[];
}

/** Shown from the stage that has the normal load. */
const forScale: Controls = {
  kinds: ['cache', 'queue', 'object-store', 'balancer', 'cdn'],
  settings: ['instances', 'nodes', 'shards', 'cores', 'replicas', 'replication', 'primaryReads'],
};

/** Shown after that stage. */
const forFailures: Controls = { kinds: ['limiter', 'breaker', 'dns'], settings: ['zones'] };

/** What to fold after `passed` stages. A component is shown early if a stage names it, or if the design has it. */
export function foldedControls(challenge: Challenge, parts: Parts, passed: number): Folded {
  const stages = challenge.handlers?.stages ?? [];
  const scaleStage = stages.findIndex(({ scenarios }) => scenarios.includes('normal'));
  const isLastStage = passed >= stages.length - 1;
  if (isLastStage || passed > scaleStage) return { components: [], settings: [] };

  const later = passed < scaleStage ? [forScale, forFailures] : [forFailures];
  const tasks = stages.slice(0, passed + 1).map(({ about }) => about.toLowerCase());
  const components = Object.entries(challenge.components).filter(([id, rules]) => {
    const count = countOf(challenge, parts, id);
    // The starting design usually has its third parties already.
    if (rules.kind === 'external') return count >= rules.max;
    const isForLater = later.some(({ kinds }) => kinds.includes(rules.kind));
    const isNamed = tasks.some((task) => task.includes(titleOf(rules).toLowerCase()));
    return isForLater && !isNamed && count === 0;
  });
  return { components: components.map(([id]) => id), settings: later.flatMap(({ settings }) => settings) };
}
