import { answersIn } from '../../reader/quiz-answers.ts';
import { partOf } from '../../reader/query-required.ts';
import { readOn } from '../../storage/read-marks.ts';
import type { Stored } from '../../storage/transfer.ts';
import { kataWords, lessonWords, stageWords } from './progress-words.ts';

/** Fills the rows of `MyProgress.astro`, shows those that say something, and returns what they come to. */
export async function fillProgress(host: HTMLElement, { store, local }: Stored): Promise<string> {
  const rows = (kind: string): HTMLElement[] => [...host.querySelectorAll<HTMLElement>(`[data-${kind}]`)];
  let [read, answered, questions, stages, solved] = [0, 0, 0, 0, 0];
  for (const row of rows('lesson')) {
    const { lesson = '', questions: asked } = row.dataset;
    const answers = local ? answersIn(local, lesson, Number(asked)) : [];
    const date = local && readOn(local, lesson);
    say(row, lessonWords(date, answers, Number(asked)));
    questions += Number(asked);
    answered += answers.length;
    if (date) read += 1;
  }
  for (const row of rows('kata')) {
    const results = await store.readResults(row.dataset.kata ?? '');
    const own = rows('stage').filter(({ dataset }) => dataset.of === results.slug);
    const ids = own.map(({ dataset }) => dataset.stage ?? '');
    for (const [index, stage] of own.entries()) say(stage, stageWords(results, ids[index] ?? ''));
    say(row, kataWords(results, ids));
    const passed = own.filter(({ hidden }) => !hidden).length;
    stages += passed;
    if (passed === own.length) solved += 1;
  }
  for (const part of rows('part')) part.hidden = !part.querySelector('li:not([hidden])');
  if (read + answered + stages === 0)
    return 'Nothing yet: mark a lesson as read, answer a quiz or pass a stage.';
  return [
    `${read} of ${rows('lesson').length} lessons read`,
    `${answered} of ${questions} questions answered`,
    `${stages} of ${rows('stage').length} stages and ${solved} of ${rows('kata').length} katas passed.`,
  ].join(', ');
}

function say(row: HTMLElement, words: string): void {
  row.hidden = words === '';
  partOf(row, '.takes').textContent = words;
}
