import type { CheckRecorder } from '../../shared/checks/check-results.ts';
import { courseRoot, root } from '../../shared/loaders/root.ts';
import type { LanguageSolution } from '../loaders/katas/languages.ts';
import { checkImpostor, checkLaterStages } from './rules/check-impostor.ts';
import { checkSolution } from './rules/check-reports.ts';
import { checkStageSolution, stageSolutionTitle } from './rules/check-stage-solution.ts';
import type { KataTrial, TrialsOf } from './trials.ts';

/** Checks one language's alternatives, stage solutions and impostors. Returns the impostors' trials, by name. */
export async function checkVariants(
  { alternatives, stageSolutions, impostors }: LanguageSolution,
  trialsOf: TrialsOf,
  { record, remind }: CheckRecorder,
  titlePrefix = '',
): Promise<Map<string, KataTrial[]>> {
  const onAllSuites = async (subject: string): Promise<KataTrial[]> => [
    ...(await trialsOf(subject)),
    ...(await trialsOf(subject, 'samples')),
  ];
  for (const { name, choice } of alternatives) {
    const problems = checkSolution(await onAllSuites(`alternatives/${name}`));
    record(`${titlePrefix}alternative \`${name}\` passes every test`, problems, choice);
  }
  for (const [index, { stage }] of stageSolutions.entries()) {
    const trials = await onAllSuites(`stage-solutions/${stage}`);
    record(titlePrefix + stageSolutionTitle(stage), checkStageSolution(index + 1, trials, stageSolutions));
  }
  const [solution] = (await trialsOf('solution')) as [KataTrial];
  const impostorTrials = new Map<string, KataTrial[]>();
  for (const impostor of impostors) {
    const trials = await trialsOf(`impostors/${impostor.name}`);
    impostorTrials.set(impostor.name, trials);
    const title = `${titlePrefix}impostor \`${impostor.name}\` is caught by \`${impostor.test}\``;
    record(title, checkImpostor(impostor, solution.report, trials), impostor.belief);
  }
  // In any course but Lockstep's own this only warns, because katas written for release 1.2.0 must keep passing.
  const report = courseRoot === root ? record : remind;
  const problems = [...impostorTrials.values()].flat().flatMap(checkLaterStages);
  if (problems.length > 0) report('no core test needs an edge rule', problems);
  return impostorTrials;
}
