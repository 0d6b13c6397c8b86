import type { Autosave } from '../../../../../shared/browser/autosave/autosave.ts';
import type { FitFiles } from '../../../../../shared/browser/autosave/session.ts';
import { filesWithoutBom } from '../../../../../shared/browser/editor-text.ts';
import {
  filterFiles,
  isDataFile,
  isTestFile,
  withoutTestFiles,
  type Files,
} from '../../../../../shared/domain/files.ts';
import { outdatedFiles, fileVersion } from '../../../../../shared/domain/kata/starter-history.ts';
import { requiredFiles } from '../../../../../grading/renames/carry-forward.ts';
import { followRenames, type FileRename } from '../../../../../grading/renames/follow-renames.ts';
import { renameFile } from '../../../../../grading/renames/rename-file.ts';
import { isSameCode } from '../../../../../grading/renames/same-code.ts';
import type { PageData } from '../../page-data.ts';
import type { Notices } from '../notices.ts';
import { changeCode } from './undo.ts';

/**
 * Fits stored or imported work to the kata's current files, and tells the learner what has moved or been corrected.
 * `getAutosave` is called only when the learner accepts an offer, so it need not work yet.
 */
export function createFitToStarter(
  data: Pick<PageData, 'kata' | 'starter' | 'samples' | 'starterHistory' | 'earlierParts'>,
  notices: Notices,
  getAutosave: () => Autosave,
): FitFiles {
  const { kata, starterHistory, earlierParts = [] } = data;
  const current = filesWithoutBom({ ...data.starter, ...data.samples });
  const samples = Object.keys(current).filter((path) => path in data.samples || isTestFile(path));
  const starter = requiredFiles(data.starter, earlierParts);
  const required = withoutTestFiles(filesWithoutBom(starter));

  const accept = ({ from, to }: FileRename): void => {
    const autosave = getAutosave();
    const files = correct(renameFile(autosave.session.files, from, to));
    void changeCode(autosave, notices, { files, reason: 'rename', done: `Renamed ${from} to ${to}.` });
  };

  /** Replaces some of the learner's files with those in `source`. */
  const replaceSome = (paths: readonly string[], source: Files, verb: string): void => {
    const autosave = getAutosave();
    const files = { ...autosave.session.files, ...filterFiles(source, (path) => paths.includes(path)) };
    void changeCode(autosave, notices, { files, reason: 'update', done: `${verb} ${paths.join(', ')}.` });
  };

  /** Updates the files that this learner is known not to have changed, and only offers to replace any other. */
  const correct: FitFiles = (files, received = {}) => {
    const versionOf = (path: string): string => fileVersion(path, files[path] ?? '');
    // A corrected comment is worth an update too, so this compares versions.
    const differs = (path: string): boolean => versionOf(path) !== fileVersion(path, current[path] ?? '');
    const untouched = Object.keys(files).filter((path) => received[path] === versionOf(path));
    const stale = untouched.filter((path) => (path in required || samples.includes(path)) && differs(path));
    const withdrawn = untouched.filter((path) => isTestFile(path) && !(path in current));
    // A sample that the learner has received and no longer has was deleted on purpose.
    const hasRecord = Object.keys(received).length > 0;
    const added = samples.filter((path) => hasRecord && !(path in received) && !(path in files));
    // The files from an earlier kata work only together, and the course may have withheld their solution since.
    const partOf = (path: string): string[] | undefined =>
      earlierParts.find(({ copies }) => copies.includes(path))?.copies;
    const updated = stale.filter((path) => !partOf(path));
    if (updated.length > 0)
      notices.show({
        text: `${updated.join(', ')} ${updated.length > 1 ? 'have' : 'has'} been updated to this kata’s current version.`,
        action: { label: 'Undo', run: () => replaceSome(updated, files, 'Restored') },
        isTrueOf: (now) => updated.every((path) => now[path] === current[path]),
      });

    if (withdrawn.length > 0)
      notices.show({
        text: `This kata no longer has ${withdrawn.join(', ')}.`,
        action: { label: 'Undo', run: () => replaceSome(withdrawn, files, 'Restored') },
        isTrueOf: (now) => !withdrawn.some((path) => path in now),
      });

    // Outside an assignment, a change matters only if it hides a correction.
    const changed = (starterHistory?.provided ?? [])
      .filter((path) => path in required && !isSameCode(path, files[path], required[path]))
      .filter((path) => kata.assignment ?? starterHistory?.earlier[path]);
    const named = new Set(updated);
    for (const path of [...stale, ...outdatedFiles(files, required, starterHistory), ...changed]) {
      if (named.has(path)) continue;
      const paths = partOf(path)?.filter(differs) ?? [path];
      for (const each of paths) named.add(each);
      notices.show({
        text: `Your ${path} differs from the one that this kata now provides. The tests run with yours.`,
        action: {
          label: `Use the provided ${paths.join(', ')}`,
          run: () => replaceSome(paths, current, 'Replaced'),
        },
        isTrueOf: (now) => now[path] !== current[path],
      });
    }
    const kept = filterFiles(files, (path) => !withdrawn.includes(path));
    return { ...kept, ...filterFiles(current, (path) => [...updated, ...added].includes(path)) };
  };

  return (work, received) => {
    const { files, applied, possible } = followRenames(work, starter);
    for (const { from, to } of applied)
      notices.show({ text: `${from} is now called ${to} in this kata. Your code uses the new name.` });
    const fitted = { ...required, ...correct(files, received) };
    for (const { from, to } of possible)
      notices.show({
        text: isDataFile(to)
          ? `This kata provides ${to}, and your code imports ${from}. The file may have been renamed.`
          : `The tests import ${to}, which has only the starter code. If the file has been renamed, your work may be in ${from}.`,
        action: { label: `Use ${from} as ${to}`, run: () => accept({ from, to }) },
        isTrueOf: (now) => from in now && now[to] === fitted[to],
      });
    return fitted;
  };
}
