import { filterFiles } from '../../../../../shared/domain/files.ts';
import type { EarlierPart } from '../../../../../shared/domain/kata/folder-schemas.ts';
import { fileOfStage } from '../../verdict/stages.ts';
import type { Stepping } from './loop-note.tsx';
import { useFollowUp } from './use-follow-up.ts';

/** Says so if a failed test of a sequel passes with our code from an earlier kata in place of the learner's. */
export function CarriedCodeNote(props: Stepping) {
  const { verdicts, derived, data } = props.workspace;
  const { kind, test } = props.request;
  // Nobody has asked for these runs, so they must not delay the verdict.
  const isDue = kind === 'submit' && !verdicts.grading.value && !derived.isOutdated(kind);
  const part = useFollowUp(test, isDue, (signal) => findFailingPart(props, signal));
  const earlier = data.next.katas.find(({ slug }) => slug === part?.kata);
  if (!earlier) return null;
  return (
    <p class="failure-alone">
      <strong>
        This test passes with our code from <a href={earlier.href}>{earlier.title}</a>
        {part?.edited && ' and the earlier stages'} in place of yours.
      </strong>{' '}
      So look at those files too.
    </p>
  );
}

/** The part from an earlier kata whose code decides the test. Ours is taken as it is when the test's stage begins. */
async function findFailingPart(
  { workspace, request: { kind, test } }: Stepping,
  signal: AbortSignal,
): Promise<EarlierPart | undefined> {
  const { kata, code, data, stageSolutions, verdicts } = workspace;
  const { earlierParts = [], starter } = data;
  if (earlierParts.length === 0) return undefined;
  const { files } = code.session.peek();
  const index = kata.stages.findIndex(({ id }) => id === test.stage);
  const stageFile = fileOfStage(kata, kata.stages[index]);
  const previous = kata.stages[index - 1]?.id ?? '';
  const step = stageSolutions?.has(previous) ? await stageSolutions.fetch(previous) : undefined;
  const ourFiles = filterFiles({ ...starter, ...step?.replacements }, (path) => path !== stageFile);
  for (const part of earlierParts) {
    const isOurs = part.copies.every((path) => files[path] === ourFiles[path]);
    if (isOurs || part.copies.includes(stageFile)) continue;
    // Code that the sequel edits works only together with the other files of its stages.
    const ours = part.edited ? ourFiles : filterFiles(ourFiles, (path) => part.copies.includes(path));
    if (await verdicts.passesOnlyWith(ours, { kind, files, only: test }, signal)) return part;
  }
  return undefined;
}
