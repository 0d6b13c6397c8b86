/** The part of a challenge's proof that needs no designs from its author: the tricks and neighbours of the references. */
import { admit } from '../challenge/admit.ts';
import { findBypasses } from '../challenge/evasions.ts';
import { judgeScenario, normalScenario, type ScenarioVerdict, type Simulate } from '../challenge/judge.ts';
import { mustKeep } from '../challenge/rules.ts';
import type { Parts, Scenario } from '../challenge/schema.ts';
import { neighboursOf, tricksOf } from '../challenge/tricks.ts';
import { writeCalls } from '../challenge/write-order.ts';
import type { Design } from '../model/design.ts';
import { appliesWrites } from '../model/kinds.ts';
import { trafficOf } from '../model/traffic.ts';
import type { LoadedChallenge } from '../loaders/challenges.ts';
import type { CheckResult } from '../../shared/checks/check-results.ts';

/** Without `tricks.yaml`, the findings are only warnings, so that a challenge from before these checks still passes. */
export async function checkVariants(loaded: LoadedChallenge, simulate: Simulate): Promise<CheckResult[]> {
  const { challenge, scenarios, soundTricks } = loaded;
  const references = loaded.references.filter(({ tight }) => !tight);
  const report = (title: string, count: number, found: string[]): CheckResult => ({
    ...{ title, about: `${count} tried`, problems: soundTricks ? found : [] },
    ...(!soundTricks && found.length > 0 && { reminders: found }),
  });
  const designOf = (parts: Parts): Design | undefined => {
    const { design } = admit(challenge, parts);
    return design && findBypasses(challenge, design).length === 0 ? design : undefined;
  };
  const all = [normalScenario(challenge), ...scenarios];
  const firstMiss = async (design: Design, order = all): Promise<ScenarioVerdict | 'budget' | undefined> => {
    for (const scenario of order) {
      const verdict = await judgeScenario(challenge, design, scenario, simulate, { stopOnMiss: true });
      if (verdict.state !== 'passed') return verdict;
      if (scenario.id === 'normal' && Math.round(verdict.result?.cost ?? 0) > challenge.budget)
        return 'budget';
    }
    return undefined;
  };

  const isKept = (id: string): boolean => mustKeep(challenge, id);
  const losesResponses = ({ faults }: Scenario): number =>
    Number(faults.some(({ does }) => does === 'lose-responses'));
  const tricks = references.flatMap((from) =>
    tricksOf(from.parts, isKept).map((trick) => ({ ...trick, from })),
  );
  const solving = tricks.map(async ({ name, changes, parts, from }) => {
    const design = designOf(parts);
    const original = designOf(from.parts);
    if (!design || !original) return [];
    if (changes === 'order' && writeOrder(design) === writeOrder(original)) return [];
    const order = changes === 'key' ? all.toSorted((a, b) => losesResponses(b) - losesResponses(a)) : all;
    return (await firstMiss(design, order)) ? [] : [{ name, from: from.name }];
  });

  // References share many settings, and each is varied in the first that has it.
  const neighbours = references
    .flatMap((from) => neighboursOf(from.parts).map((neighbour) => ({ ...neighbour, from })))
    .filter(({ name }, index, list) => list.findIndex((other) => other.name === name) === index);
  const failing = neighbours.map(async ({ name, parts, near, from }) => {
    const design = designOf(parts);
    const miss = design && (await firstMiss(design));
    if (!miss || miss === 'budget' || near.includes(miss.result?.gives?.part ?? '')) return [];
    return `\`${from.name}\` with \`${name}\` fails \`${miss.id}\`, and the blame is elsewhere: give it more room. ${miss.missed.join(' ')}`;
  });

  const [solved, narrow] = await Promise.all([Promise.all(solving), Promise.all(failing)]);
  const declared = Object.keys(soundTricks ?? {});
  return [
    report('no cheap trick solves it', tricks.length, [
      ...solved
        .flat()
        .filter(({ name }) => !declared.includes(name))
        .map(
          ({ name, from }) =>
            `\`${from}\` is still solved after \`${name}\`: catch it, or say in \`tricks.yaml\` why it is sound`,
        ),
      ...declared
        .filter((name) => !solved.flat().some((trick) => trick.name === name))
        .map((name) => `\`tricks.yaml\` lists \`${name}\`, which is no trick that solves it: remove it`),
    ]),
    report(
      'the neighbours of a reference pass, or are blamed for what changed',
      neighbours.length,
      narrow.flat(),
    ),
  ];
}

/** The components that each write reaches, in order. Only a store is listed again: elsewhere a repeat merely costs. */
function writeOrder(design: Design): string {
  const orders = trafficOf(design).map((stream) => {
    const below = (id: string): string[] =>
      writeCalls(design.parts[id]?.calls ?? [], stream).flatMap(({ to }) => [to, ...below(to)]);
    const isStore = (id: string): boolean => appliesWrites(design.parts[id]?.kind);
    return (stream.writes > 0 ? below(stream.clients) : []).filter(
      (id, at, ids) => isStore(id) || ids.indexOf(id) === at,
    );
  });
  return JSON.stringify(orders);
}
