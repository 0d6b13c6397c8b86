import { join } from 'node:path';
import { readAuthorFile } from '../../loaders/files/read-source.ts';
import type { LoadedKata } from '../../loaders/katas/katas.ts';
import type { Files } from '../../domain/files.ts';
import type { Report } from '../../domain/report.ts';
import { compileModule } from '../../grading/compile/compile.ts';
import { judgeImpostor, judgeTeaching } from './rules/check-impostor.ts';
import { judgeLuck } from './rules/check-detection-rate.ts';
import { judgeRules } from './rules/check-rule-matrix.ts';
import { judgeSamples, judgeSolution, judgeStarter, testsIn, titleOf } from './rules/check-reports.ts';
import { codeLines, findLeaks } from './rules/leaks.ts';
import { tabulate } from './matrix.ts';
import type { Row } from './matrix.ts';
import type { Notes } from './check-results.ts';
import { sayings } from './visible-output.ts';
import { judgeSteadiness } from './rules/determinism.ts';
import { judgeTitles } from './rules/titles.ts';
import type { Trial, TrialsOf } from './trials.ts';

/** Judges the runs of a kata as they come in, and says which test catches whom; `quick` runs cannot tell what other tests catch. */
export async function prove(
  kata: LoadedKata,
  hidden: Files,
  trialsOf: TrialsOf,
  { note, remind }: Notes,
  quick: boolean,
): Promise<Row[]> {
  const stages = kata.kata.stages.map(({ id }) => id);
  const starter = await trialsOf('starter');
  note('the starter fails every stage', judgeStarter(stages, starter));
  const solution = await trialsOf('solution');
  note('the solution passes every stage', judgeSolution(solution));
  const [samples, untouched] = [await trialsOf('solution', 'samples'), await trialsOf('starter', 'samples')];
  note('the samples pass on the solution, and not all on the starter', judgeSamples(samples, untouched));
  const whole = (solution[0] as Trial).report;
  note('every test has a title of its own', judgeTitles(testsIn(whole)));
  if (kata.rules) {
    const found = judgeRules(kata.rules, testsIn(whole).map(titleOf));
    note('every rule is tested, with every feature that could break it', found);
  }

  const impostors = new Map<string, Trial[]>();
  for (const impostor of kata.impostors) {
    const trials = await trialsOf(`impostors/${impostor.name}`);
    impostors.set(impostor.name, trials);
    note(
      `impostor \`${impostor.name}\` is caught by \`${impostor.test}\``,
      judgeImpostor(impostor, whole, trials),
      impostor.belief,
    );
  }

  const subjects = [starter, solution, ...impostors.values()];
  note('verdicts are the same each time, in any order of tests', subjects.flatMap(judgeSteadiness));
  const firsts = new Map(
    [...impostors].map(([name, trials]) => [name, (trials[0] as Trial).report] as const),
  );
  const lucky = kata.impostors.flatMap((impostor) =>
    judgeLuck(impostor, firsts.get(impostor.name) as Report),
  );
  if (!quick) note('what only chance finds is found in the first third of all runs', lucky);
  const teaches = 'every failure says what was done and why it matters';
  if (kata.kata.draft) remind(teaches, judgeTeaching('starter', (starter[0] as Trial).report));
  else note(teaches, teaching(firsts));
  const said = sayings([...subjects.flat(), ...samples, ...untouched]);
  note('no title or message shows source', findLeaks(secretLines(kata, hidden), await openTexts(kata), said));
  return quick ? [] : tabulate(whole, firsts);
}

const teaching = (reports: ReadonlyMap<string, Report>): string[] =>
  [...reports].flatMap(([name, report]) => judgeTeaching(`impostors/${name}`, report));

/** Lines of the solution, also with their types erased as when they run, and of all that is in `hidden/`. */
function secretLines({ solution }: LoadedKata, hidden: Files) {
  const lines = (folder: string, files: Files) =>
    Object.entries(files).flatMap(([path, text]) => codeLines(`${folder}/${path}`, text));
  const erased = Object.entries(solution).map(([path, text]) => [path, compileModule(text, path)]);
  return [
    ...lines('solution', solution),
    ...lines('solution', Object.fromEntries(erased) as Files),
    ...lines('hidden', hidden),
  ];
}

/** What a learner has read anyway. */
async function openTexts({ dir, starter, samples }: LoadedKata): Promise<string[]> {
  const prose = ['brief.mdx', 'hints.mdx'].map(async (name) => (await readAuthorFile(join(dir, name))) ?? '');
  return [...Object.values(starter), ...Object.values(samples), ...(await Promise.all(prose))];
}
